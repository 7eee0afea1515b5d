package io.barnabas.quorum;

import io.barnabas.metadata.store.LogEnd;
import io.barnabas.metadata.store.MetadataStoreException;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.VoteRequest;
import io.barnabas.quorum.log.ElectionFile;
import io.barnabas.quorum.log.LogRepair;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.server.common.KRaftVersion;

/**
 * Keeps a controller whose log is being fetched again from breaking Raft's promises. It does not
 * stand for election, and votes only for whom it would have voted with the log that it lost.
 *
 * @param isVoter whether this node's log names a node as a voter
 */
record RepairGuard(int nodeId, LogRepair repair, ElectionFile file, IntPredicate isVoter)
    implements QuorumStateStore {
  /** Whether the library may see a request. */
  boolean admits(Message request) {
    if (request.apiKey() == ApiKey.END_QUORUM_EPOCH.id()) {
      // It names a leader without its address, which an empty log can't supply.
      return !repair.isUnderWay();
    }
    return !(request instanceof VoteRequest vote)
        || vote.topics().stream()
            .flatMap(topic -> topic.partitions().stream())
            .noneMatch(
                it -> repair.lacksLostRecords(new LogEnd(it.lastOffsetEpoch(), it.lastOffset())));
  }

  @Override
  public Optional<ElectionState> readElectionState() {
    return file.readElectionState()
        .map(state -> repair.isUnderWay() ? forEmptyLog(state) : forLog(asFollower(state)));
  }

  /**
   * A new controller learns who leads before it has fetched the voters, and may stop in between.
   */
  private ElectionState forLog(ElectionState state) {
    return state.hasLeader() && !state.isLeader(nodeId) && !isVoter.test(state.leaderId())
        ? withoutLeader(state)
        : state;
  }

  /**
   * The library would take a candidate that has lost for one that still stands, and fail when the
   * others refuse its request. A node that knows the leader grants no vote, so it needs none.
   */
  private ElectionState asFollower(ElectionState state) {
    return state.hasLeader() && !state.isLeader(nodeId) && hasVotedForSelf(state)
        ? ElectionState.withElectedLeader(
            state.epoch(), state.leaderId(), Optional.empty(), Set.of())
        : state;
  }

  /** A former candidate or leader goes on in the next epoch, in which it has promised nothing. */
  private ElectionState forEmptyLog(ElectionState state) {
    if (isForbidden(state)) {
      return ElectionState.withUnknownLeader(state.epoch() + 1, Set.of());
    }
    return state.hasLeader() ? withoutLeader(state) : state;
  }

  /**
   * The library fails over a leader that its log does not name, so a follower keeps only a vote.
   */
  private static ElectionState withoutLeader(ElectionState state) {
    ReplicaKey leader = ReplicaKey.of(state.leaderId(), ReplicaKey.NO_DIRECTORY_ID);
    return ElectionState.withVotedCandidate(
        state.epoch(), state.optionalVotedKey().orElse(leader), Set.of());
  }

  /** The start of a log may name this node as the only voter, which then asks nobody for votes. */
  @Override
  public void writeElectionState(ElectionState state, KRaftVersion version) {
    if (isForbidden(state)) {
      throw new MetadataStoreException(
          "The quorum's leader was lost before the metadata log was repaired");
    }
    file.writeElectionState(state, version);
  }

  private boolean isForbidden(ElectionState state) {
    return repair.isUnderWay() && (state.isLeader(nodeId) || hasVotedForSelf(state));
  }

  private boolean hasVotedForSelf(ElectionState state) {
    return state.optionalVotedKey().filter(key -> key.id() == nodeId).isPresent();
  }

  @Override
  public Path path() {
    return file.path();
  }

  @Override
  public void clear() {
    file.clear();
  }
}
