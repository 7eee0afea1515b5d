package io.barnabas.replication;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.InSyncChanges.Decision;
import io.barnabas.replication.InSyncChanges.Member;
import io.barnabas.replication.InSyncChanges.Proposal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps account of a leader's followers, and of which are in sync. The set changes only by the
 * controller's word; until that is heard the leader counts with the larger of the two sets, so the
 * high watermark is safe whatever the answer is (KIP-497).
 */
final class InSyncReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(InSyncReplicas.class);
  private static final Backoff RETRY = Backoff.fixed(500);

  /** Trouble of five seconds stays below it, although connections need time to recover. */
  private static final long CUT_NS = 7_000_000_000L;

  private static final long SILENT_NS = 2_000_000_000L;

  /** After a pause of this process, or a cut from the controller, fetches need a moment to come. */
  private static final int CUT_CHECKS = 3;

  private static final Comparator<Map.Entry<Integer, FollowerProgress>> MOST_COMPLETE =
      Comparator.<Map.Entry<Integer, FollowerProgress>>comparingLong(
              it -> it.getValue().endOffset())
          .thenComparingLong(it -> it.getValue().caughtUpNs())
          .thenComparingInt(Map.Entry::getKey);

  private final ReplicaWorld world;
  private final Uuid topicId;
  private final int partition;
  private final int leaderEpoch;
  private final Runnable onChange;
  private final Map<Integer, FollowerProgress> followers = new TreeMap<>();
  private Assignment known;
  private int minInsyncReplicas;
  private int stuckChecks;
  private int refusedInEpoch = -1;
  private @Nullable Proposal proposed;

  /**
   * @param onChange told when the controller has decided on another set
   */
  InSyncReplicas(
      ReplicaWorld world, Uuid topicId, int partition, Assignment known, Runnable onChange) {
    this.world = world;
    this.topicId = topicId;
    this.partition = partition;
    this.leaderEpoch = known.leaderEpoch();
    this.onChange = onChange;
    this.known = known;
    noteFollowers();
  }

  /** One in sync has the usual time to be heard of; any other must show first that it has all. */
  private void noteFollowers() {
    followers.keySet().retainAll(known.replicas());
    long nowNs = world.shard().clock().monotonicNs();
    for (int replica : known.replicas()) {
      if (replica != world.brokers().self()) {
        long caughtUpNs = known.isr().contains(replica) ? nowNs : nowNs - maxLagNs() - 1;
        followers.computeIfAbsent(replica, _ -> new FollowerProgress(caughtUpNs));
      }
    }
  }

  private long maxLagNs() {
    return TimeUnit.MILLISECONDS.toNanos(world.maxLagMs());
  }

  /** Takes over what the metadata says, if it is news. */
  void update(Assignment next) {
    if (next.partitionEpoch() > known.partitionEpoch()) {
      forgetAllBut(next.isr());
      known = next;
      proposed = null;
      noteFollowers();
    }
  }

  /** One that was removed must not hold the high watermark back for the maximum lag. */
  private void forgetAllBut(List<Integer> isr) {
    followers.keySet().removeIf(it -> isInSync(it) && !isr.contains(it));
  }

  /** Whether there is no other replica. */
  boolean isAlone() {
    return followers.isEmpty();
  }

  boolean isInSync(int brokerId) {
    return known.isr().contains(brokerId);
  }

  /** How many are in sync, the leader among them. */
  int size() {
    return known.isr().size();
  }

  void setMinimum(int replicas) {
    minInsyncReplicas = replicas;
  }

  /** Refuses a write, and logs why once for each set. */
  RefusedException tooFew(Replica replica) {
    String why =
        "min.insync.replicas is %d, and %d are in sync. Brokers %s are down or behind%s"
            .formatted(
                minInsyncReplicas,
                size(),
                followers().filter(it -> !isInSync(it)).toList(),
                replica.terms().limitsSending()
                    ? ", and the topic's leader.replication.throttled.replicas throttles their copying"
                    : "");
    if (refusedInEpoch != known.partitionEpoch()) {
      refusedInEpoch = known.partitionEpoch();
      LOG.warn(
          "Partition {} refuses writes with acks=all: {}", replica.log().topicPartition(), why);
    }
    return new RefusedException(ErrorCode.NOT_ENOUGH_REPLICAS, why);
  }

  /** Whether there are fewer in sync than the topic wants, or than there are. */
  boolean isBelowMinimum() {
    return size() < Math.min(minInsyncReplicas, known.replicas().size());
  }

  /** The metadata that names it may be on its way here. */
  static RefusedException unknown(FetchPartition wanted, Reader reader) {
    return new RefusedException(
        wanted.currentLeaderEpoch() == LeaderEpoch.UNKNOWN
            ? ErrorCode.NOT_LEADER_OR_FOLLOWER
            : ErrorCode.UNKNOWN_LEADER_EPOCH,
        "broker " + reader.brokerId() + " is not known to have a replica");
  }

  /** Whether a follower is in sync, and known to have all below an offset. */
  boolean isInSyncAt(int brokerId, long offset) {
    FollowerProgress follower = followers.get(brokerId);
    return follower != null && follower.endOffset() >= offset && isInSync(brokerId);
  }

  /** Up to where the preferred replica has the log. -1 unless it is a follower in sync. */
  long preferredEnd() {
    int preferred = known.replicas().getFirst();
    FollowerProgress follower = followers.get(preferred);
    return follower != null && isInSync(preferred) ? follower.endOffset() : -1;
  }

  void onIdleUntil(int brokerId, long timeNs) {
    FollowerProgress follower = followers.get(brokerId);
    if (follower != null) {
      follower.onIdleUntil(timeNs);
    }
  }

  /** Whether {@link #nearest} may find a follower for a rack, now or when that has caught up. */
  boolean mayBeNearer(String rack) {
    Brokers brokers = world.brokers();
    return !rack.isEmpty()
        && !rack.equals(brokers.rackOf(brokers.self()))
        && followers.keySet().stream().anyMatch(it -> rack.equals(brokers.rackOf(it)));
  }

  boolean hasReplica(int brokerId) {
    return followers.containsKey(brokerId);
  }

  /**
   * Up to where all in sync have the log. One that is about to join counts too: without that a busy
   * leader would run away from it.
   *
   * @param ownEnd the leader's
   */
  long commonEnd(long ownEnd) {
    if (isAlone()) {
      return ownEnd;
    }
    long nowNs = world.shard().clock().monotonicNs();
    long commonEnd = ownEnd;
    for (Map.Entry<Integer, FollowerProgress> entry : followers.entrySet()) {
      FollowerProgress follower = entry.getValue();
      if (follower.endOffset() < commonEnd
          && (counts(entry.getKey())
              || (follower.isCaughtUp(ownEnd, nowNs, maxLagNs()) && mayJoin(entry.getKey())))) {
        commonEnd = follower.endOffset();
      }
    }
    return commonEnd;
  }

  private boolean counts(int brokerId) {
    return known.isr().contains(brokerId) || (proposed != null && names(proposed, brokerId));
  }

  /** Below the minimum, replicas that have left the set may still be eligible (KIP-966). */
  boolean maySucceed(int follower) {
    return counts(follower) || isBelowMinimum();
  }

  /** The followers that a clean election may choose, whatever the controller has done meanwhile. */
  Stream<Integer> successors() {
    return followers().filter(this::maySucceed);
  }

  /** Whether one of them can't be expected to fetch. */
  boolean hasAbsentSuccessor() {
    return successors()
        .anyMatch(it -> !world.brokers().isInService(it) || known.eligibility().isOffline(it));
  }

  /** How many followers in sync are down, while no controller can take them out of the set. */
  long strandedCount() {
    InSyncChanges changes = world.inSyncChanges();
    return changes.isOutOfTouch()
        ? followers().filter(this::isInSync).filter(changes::seemsDown).count()
        : 0;
  }

  Stream<Integer> followers() {
    return followers.keySet().stream();
  }

  /** Proposes the set as it is, which the controller accepts from the current leader only. */
  CompletionStage<Decision> proposeUnchanged() {
    return world.inSyncChanges().propose(world.shard(), proposal(known.isr(), null));
  }

  private static boolean names(Proposal proposal, int brokerId) {
    return proposal.isr().stream().anyMatch(member -> member.brokerId() == brokerId);
  }

  /** A broker that has started again since it fetched may lack what it had (KIP-903). */
  private boolean mayJoin(int brokerId) {
    FollowerProgress follower = followers.get(brokerId);
    Brokers brokers = world.brokers();
    return follower != null
        && follower.endOffset() >= 0
        && !known.eligibility().isOffline(brokerId)
        && brokers.isInService(brokerId)
        && (follower.brokerEpoch() == Brokers.NO_EPOCH
            || follower.brokerEpoch() == brokers.epochOf(brokerId));
  }

  /**
   * Notes a follower's fetch, and lets it into the set if it has caught up.
   *
   * @param ownEnd the leader's
   * @param neededOffset what it must have to join: all that is committed, and all from before this
   *     leader's time, of which some may be committed too
   */
  void onFetch(Reader reader, FetchPartition wanted, long ownEnd, long neededOffset) {
    FollowerProgress follower = followers.get(reader.brokerId());
    if (follower == null) {
      return;
    }
    long nowNs = world.shard().clock().monotonicNs();
    if (reader.brokerEpoch() != follower.brokerEpoch() && !counts(reader.brokerId())) {
      // Otherwise a broker that restarts within the maximum lag would hold the high watermark back
      // for its whole catch-up.
      follower = new FollowerProgress(nowNs - maxLagNs() - 1);
      followers.put(reader.brokerId(), follower);
    }
    follower.onFetch(wanted, reader.brokerEpoch(), ownEnd, nowNs);
    if (proposed == null
        && wanted.fetchOffset() >= neededOffset
        && !known.isr().contains(reader.brokerId())
        && mayJoin(reader.brokerId())) {
      List<Integer> larger = new ArrayList<>(known.isr());
      larger.add(reader.brokerId());
      propose(larger, null);
    }
  }

  /**
   * The replica that a consumer had better read from: of those in sync in its rack the one that has
   * most, as Kafka's {@code RackAwareReplicaSelector} chooses. Empty where that is the leader.
   */
  OptionalInt nearest(String rack, long fetchOffset) {
    Brokers brokers = world.brokers();
    if (rack.isEmpty() || rack.equals(brokers.rackOf(brokers.self()))) {
      return OptionalInt.empty();
    }
    return followers.entrySet().stream()
        .filter(it -> known.isr().contains(it.getKey()) && it.getValue().has(fetchOffset))
        .filter(it -> brokers.isInService(it.getKey()) && rack.equals(brokers.rackOf(it.getKey())))
        .max(MOST_COMPLETE)
        .map(it -> OptionalInt.of(it.getKey()))
        .orElseGet(OptionalInt::empty);
  }

  /**
   * Where the log begins on all replicas that are in service: nobody can read what is before.
   *
   * @param ownStart the leader's
   */
  long commonStart(long ownStart) {
    return followers.entrySet().stream()
        .filter(it -> world.brokers().isInService(it.getKey()))
        .mapToLong(it -> it.getValue().startOffset())
        .reduce(ownStart, Math::min);
  }

  /** Asks for a set without those that have lacked something for too long. */
  void dropLate(long ownEnd) {
    if (isAlone() || proposed != null) {
      return;
    }
    long nowNs = world.shard().clock().monotonicNs();
    List<Integer> kept = new ArrayList<>();
    for (int member : known.isr()) {
      FollowerProgress follower = followers.get(member);
      if (follower == null || follower.isCaughtUp(ownEnd, nowNs, maxLagNs())) {
        kept.add(member);
      }
    }
    if (kept.size() < known.isr().size()) {
      propose(kept, null);
    }
  }

  /**
   * Checks for followers that hold back a commit and have stopped fetching. Asks for a set without
   * them, unless they are all: then it is the leader that has to go.
   */
  boolean areAllCutOff(long ownEnd) {
    boolean isStuck =
        commonEnd(ownEnd) < ownEnd && world.inSyncChanges().mayPropose(IsrChangeReason.CUT);
    stuckChecks = isStuck && !silentFor(SILENT_NS, ownEnd).isEmpty() ? stuckChecks + 1 : 0;
    // After the maximum lag, no refused proposal may stand in the way of the usual one.
    if (stuckChecks < CUT_CHECKS || proposed != null || !silentFor(maxLagNs(), ownEnd).isEmpty()) {
      return false;
    }
    List<Integer> silent = silentFor(CUT_NS, ownEnd);
    int rest = size() - silent.size();
    if (!silent.isEmpty() && rest >= Math.max(2, minInsyncReplicas)) {
      propose(
          known.isr().stream().filter(it -> !silent.contains(it)).toList(), IsrChangeReason.CUT);
    }
    return !silent.isEmpty() && rest == 1 && followers.size() > 1;
  }

  /** Whether the controller is silent, and so is a follower that holds back a commit. */
  boolean isDeserted(long ownEnd) {
    return world.inSyncChanges().isOutOfTouch() && !silentFor(SILENT_NS, ownEnd).isEmpty();
  }

  private List<Integer> silentFor(long durationNs, long ownEnd) {
    long sinceNs = world.shard().clock().monotonicNs() - durationNs;
    return followers.entrySet().stream()
        .filter(it -> isInSync(it.getKey()) && it.getValue().lacksSilently(ownEnd, sinceNs))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Asks for a set without the followers that are below an offset, unless all of them are. */
  CompletionStage<Void> dropBehind(long offset) {
    List<Integer> kept =
        known.isr().stream()
            .filter(it -> it == world.brokers().self() || isInSyncAt(it, offset))
            .toList();
    return proposed == null && kept.size() > 1 && kept.size() < size()
        ? submitUntilDecided(kept, null)
        : Stages.done();
  }

  /** What to ask for so that another replica leads. */
  Proposal handOver(IsrChangeReason reason) {
    boolean stays = reason == IsrChangeReason.RETURN;
    return proposal(
        known.isr().stream().filter(it -> stays || it != world.brokers().self()).toList(), reason);
  }

  private void propose(List<Integer> wanted, @Nullable IsrChangeReason reason) {
    Stages.watch(submitUntilDecided(wanted, reason));
  }

  private CompletionStage<Void> submitUntilDecided(
      List<Integer> wanted, @Nullable IsrChangeReason reason) {
    Invariants.checkProposal(wanted, known);
    Proposal proposal = proposal(wanted, reason);
    proposed = proposal;
    Tasks tasks = new Tasks(world.shard()); // of this proposal, with which it ends
    return tasks.retry(
        "ISR change",
        RETRY,
        Long.MAX_VALUE,
        cause -> onRefused(proposal, cause),
        () -> submit(proposal));
  }

  private Proposal proposal(List<Integer> isr, @Nullable IsrChangeReason reason) {
    List<Member> members = isr.stream().map(this::member).toList();
    return new Proposal(topicId, partition, leaderEpoch, known.partitionEpoch(), members, reason);
  }

  private Member member(int brokerId) {
    FollowerProgress follower = followers.get(brokerId);
    return new Member(
        brokerId, follower == null ? world.brokers().epochOf(brokerId) : follower.brokerEpoch());
  }

  /** The metadata may say something newer at any time, which ends the proposal. */
  private CompletionStage<Void> submit(Proposal proposal) {
    return proposal.equals(proposed)
        ? world
            .inSyncChanges()
            .propose(world.shard(), proposal)
            .thenAccept(it -> onDecision(proposal, it))
        : Stages.done();
  }

  private void onDecision(Proposal proposal, Decision decision) {
    if (proposal.equals(proposed)
        && decision.leaderEpoch() == leaderEpoch
        && decision.partitionEpoch() >= known.partitionEpoch()) {
      proposed = null;
      forgetAllBut(decision.isr());
      known =
          new Assignment(
              known.leader(),
              leaderEpoch,
              decision.partitionEpoch(),
              known.replicas(),
              decision.isr(),
              known.eligibility());
      noteFollowers();
      onChange.run();
    }
  }

  /**
   * Where the controller knows something newer, the metadata will tell it here; until then both
   * sets count. Only two errors say for sure that nothing has changed.
   *
   * @return whether to try again
   */
  private boolean onRefused(Proposal proposal, Throwable failure) {
    if (!proposal.equals(proposed)) {
      return false;
    }
    switch (errorOf(failure)) {
      case OPERATION_NOT_ATTEMPTED, INELIGIBLE_REPLICA -> proposed = null;
      case UNKNOWN_TOPIC_OR_PARTITION,
          UNKNOWN_TOPIC_ID,
          FENCED_LEADER_EPOCH,
          INVALID_UPDATE_VERSION,
          INVALID_REQUEST,
          NEW_LEADER_ELECTED -> {}
      default -> {
        return true;
      }
    }
    return false;
  }

  static ErrorCode errorOf(Throwable failure) {
    return failure instanceof RefusedException refused
        ? refused.error()
        : ErrorCode.UNKNOWN_SERVER_ERROR;
  }

  int leaderEpoch() {
    return leaderEpoch;
  }

  /** The leader leads no more: what is still to be answered is of no interest. */
  void end() {
    proposed = null;
  }
}
