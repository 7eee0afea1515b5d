package org.apache.kafka.raft;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Timer;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.internals.KRaftControlRecordStateMachine;
import org.apache.kafka.server.common.serialization.RecordSerde;

/**
 * Reaches the constructor of {@link KafkaRaftClient} that takes its queue, memory and chance from
 * outside. It is Kafka's own for tests, and not public, so this class sits in Kafka's package.
 */
public final class RaftAccess {
  private static final SupportedVersionRange KRAFT_VERSIONS =
      new SupportedVersionRange((short) 0, (short) 1);

  private static final VarHandle VOTERS =
      field(KafkaRaftClient.class, "partitionState", KRaftControlRecordStateMachine.class);
  private static final VarHandle VOTERS_READ_UP_TO =
      field(KRaftControlRecordStateMachine.class, "nextOffset", long.class);
  private static final VarHandle HAS_FETCHED =
      field(FollowerState.class, "hasFetchedFromLeader", boolean.class);

  private static final VarHandle UNATTACHED_TIMER =
      field(UnattachedState.class, "electionTimer", Timer.class);
  private static final VarHandle PROSPECTIVE_TIMER =
      field(ProspectiveState.class, "electionTimer", Timer.class);
  private static final VarHandle CANDIDATE_TIMER =
      field(CandidateState.class, "electionTimer", Timer.class);
  private static final VarHandle LEADER_TIMER =
      field(LeaderState.class, "checkQuorumTimer", Timer.class);
  private static final long MAX_EXTENDED_MS = 10_000;

  private RaftAccess() {}

  /** What the client stands on. */
  public record World(
      NetworkChannel network,
      RaftMessageQueue queue,
      RaftLog log,
      MemoryPool memory,
      Time time,
      ExpirationService expirations,
      Random random) {}

  /**
   * Says who the client is.
   *
   * @param canBecomeVoter whether it is a controller
   * @param bootstrap where the quorum is looked for, if it is not one of fixed voters
   * @param endpoints where this node can be reached by the others
   */
  public record Identity(
      int nodeId,
      Uuid directoryId,
      boolean canBecomeVoter,
      String clusterId,
      Collection<InetSocketAddress> bootstrap,
      Endpoints endpoints) {}

  /**
   * A client that is not initialized yet.
   *
   * @param fetchMaxWaitMs how long the leader may hold a fetch back
   */
  public static <T> KafkaRaftClient<T> client(
      Identity identity,
      World world,
      RecordSerde<T> serde,
      int fetchMaxWaitMs,
      QuorumConfig config) {
    return new KafkaRaftClient<>(
        OptionalInt.of(identity.nodeId()),
        identity.directoryId(),
        serde,
        world.network(),
        world.queue(),
        world.log(),
        world.memory(),
        world.time(),
        world.expirations(),
        fetchMaxWaitMs,
        identity.canBecomeVoter(),
        identity.clusterId(),
        identity.bootstrap(),
        identity.endpoints(),
        KRAFT_VERSIONS,
        new LogContext("[node " + identity.nodeId() + "] "),
        world.random(),
        config);
  }

  public static boolean isOnlyVoter(KafkaRaftClient<?> client) {
    return client.quorum().isOnlyVoter();
  }

  /** Whether the client leads, and has exactly one other voter. */
  public static boolean leadsOneVoter(KafkaRaftClient<?> client) {
    return client.quorum().isLeader()
        && client.quorum().leaderStateOrThrow().nonLeaderVotersByDescendingFetchOffset().size()
            == 1;
  }

  /** Where the leader can be reached, as far as this client knows one. */
  public static Optional<InetSocketAddress> leaderAddress(
      KafkaRaftClient<?> client, ListenerName listener) {
    return client.quorum().leaderEndpoints().address(listener);
  }

  /**
   * Has a follower wait no longer for its leader than this, as it does when a leader says that it
   * ends.
   */
  public static void hurry(KafkaRaftClient<?> client, long nowMs, long timeoutMs) {
    if (client.quorum().isFollower()) {
      FollowerState follower = client.quorum().followerStateOrThrow();
      if (follower.remainingFetchTimeMs(nowMs) > timeoutMs) {
        follower.overrideFetchTimeout(nowMs, timeoutMs);
      }
    }
  }

  /**
   * Extends the running timeout after a write of the election state. The library starts its timers
   * before that write, and a voter writes twice before it responds. Longer timeouts are always
   * safe.
   */
  public static void allowForDisk(KafkaRaftClient<?> client, long nowMs, long writeMs) {
    QuorumState quorum = client.quorum();
    if (quorum.isFollower()) {
      FollowerState follower = quorum.followerStateOrThrow();
      follower.overrideFetchTimeout(nowMs, extended(follower.remainingFetchTimeMs(nowMs), writeMs));
    } else if (quorum.isCandidate()) {
      extend((Timer) CANDIDATE_TIMER.get(quorum.candidateStateOrThrow()), nowMs, writeMs);
    } else if (quorum.isProspective()) {
      extend((Timer) PROSPECTIVE_TIMER.get(quorum.prospectiveStateOrThrow()), nowMs, writeMs);
    } else if (quorum.isUnattached()) {
      extend((Timer) UNATTACHED_TIMER.get(quorum.unattachedStateOrThrow()), nowMs, writeMs);
    }
  }

  /**
   * The same for a leader, after each poll: a follower's first fetch restarts the timer, and the
   * follower may have its own write still before it.
   */
  public static void allowForFollowers(
      KafkaRaftClient<?> client, long nowMs, long writtenAtMs, long writeMs, long fetchTimeoutMs) {
    if (client.quorum().isLeader()) {
      long timeoutMs = (long) (fetchTimeoutMs * LeaderState.CHECK_QUORUM_TIMEOUT_FACTOR);
      long leftMs = writtenAtMs + extended(timeoutMs, writeMs) - nowMs;
      Timer timer = (Timer) LEADER_TIMER.get(client.quorum().leaderStateOrThrow());
      timer.update(nowMs);
      if (leftMs > timer.remainingMs()) {
        timer.reset(leftMs);
      }
    }
  }

  private static void extend(Timer timer, long nowMs, long writeMs) {
    timer.update(nowMs);
    timer.reset(extended(timer.remainingMs(), writeMs));
  }

  private static long extended(long remainingMs, long writeMs) {
    return Math.max(remainingMs, Math.min(remainingMs + 3 * writeMs, MAX_EXTENDED_MS));
  }

  /**
   * To be called after each poll. Release 4.4.0 does not look for changes of voters in the records
   * that take the place of truncated ones, and so would count votes by an outdated set.
   */
  public static void rereadVotersAfterTruncation(KafkaRaftClient<?> client) {
    KRaftControlRecordStateMachine voters =
        (KRaftControlRecordStateMachine) VOTERS.getVolatile(client);
    if ((long) VOTERS_READ_UP_TO.getVolatile(voters) > client.logEndOffset()) {
      VOTERS_READ_UP_TO.setVolatile(voters, client.logEndOffset());
    }
  }

  /**
   * To be called before a vote request is handled. In release 4.4.0 an observer refuses pre-votes
   * for as long as it follows a dead leader. If it is a voter by a record that it has yet to fetch,
   * nobody can be elected. A pre-vote promises nothing, so granting one is always safe.
   */
  public static void allowPreVotesAfterFetchTimeout(KafkaRaftClient<?> client, long nowMs) {
    if (client.quorum().isFollower()) {
      FollowerState follower = client.quorum().followerStateOrThrow();
      if (follower.hasFetchTimeoutExpired(nowMs)) {
        HAS_FETCHED.set(follower, false);
      }
    }
  }

  private static VarHandle field(Class<?> owner, String name, Class<?> type) {
    try {
      return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
          .findVarHandle(owner, name, type);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This release of the Raft library has no field " + name, e);
    }
  }
}
