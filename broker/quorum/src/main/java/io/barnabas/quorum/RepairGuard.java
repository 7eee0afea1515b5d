package io.barnabas.quorum;

import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.metadata.store.LogEnd;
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
 * Preserves Raft's safety guarantees while a controller fetches its lost log again. The controller
 * does not stand for election, and votes only for candidates that it would have accepted with the
 * lost log.
 *
 * @param isVoter whether this node's log lists a node as a voter
 */
record RepairGuard(int nodeId, LogRepair repair, ElectionFile file, IntPredicate isVoter)
    implements QuorumStateStore {
  /** Whether the request may be passed to the Raft library. */
  boolean admits(Message request) {
    if (request.apiKey() == ApiKey.END_QUORUM_EPOCH.id()) {
      // EndQuorumEpoch names a leader without an address, and an empty log cannot supply the
      // address.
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
   * Drops a leader that the log does not list as a voter. A new controller learns the leader before
   * it fetches the voter set, and may stop in between.
   */
  private ElectionState forLog(ElectionState state) {
    return state.hasLeader() && !state.isLeader(nodeId) && !isVoter.test(state.leaderId())
        ? withoutLeader(state)
        : state;
  }

  /**
   * Drops this node's vote for itself after it lost the election. Otherwise the Raft library would
   * resume as a candidate, and fail when its request is rejected. This is safe, because a node that
   * knows the leader grants no votes.
   */
  private ElectionState asFollower(ElectionState state) {
    return state.hasLeader() && !state.isLeader(nodeId) && hasVotedForSelf(state)
        ? ElectionState.withElectedLeader(
            state.epoch(), state.leaderId(), Optional.empty(), Set.of())
        : state;
  }

  /** A former candidate or leader moves to the next epoch, in which it has not voted. */
  private ElectionState forEmptyLog(ElectionState state) {
    if (isForbidden(state)) {
      return ElectionState.withUnknownLeader(state.epoch() + 1, Set.of());
    }
    return state.hasLeader() ? withoutLeader(state) : state;
  }

  /** Keeps only a vote, because the Raft library throws if the stored leader is not in its log. */
  private static ElectionState withoutLeader(ElectionState state) {
    ReplicaKey leader = ReplicaKey.of(state.leaderId(), ReplicaKey.NO_DIRECTORY_ID);
    return ElectionState.withVotedCandidate(
        state.epoch(), state.optionalVotedKey().orElse(leader), Set.of());
  }

  /**
   * Refuses to become candidate or leader during a repair. A partly fetched log may list this node
   * as the only voter, which would then elect itself.
   */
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
