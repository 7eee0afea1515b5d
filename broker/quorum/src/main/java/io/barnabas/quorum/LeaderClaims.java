package io.barnabas.quorum;

import io.barnabas.metadata.MetadataStoreException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.LeaderAndEpoch;

/**
 * Tracks responses that name this node as the leader of an epoch that it does not lead, on which
 * the library would fail. A leader that has lost its metadata log gets them until the others have
 * elected its successor. Confined to the library's thread.
 */
final class LeaderClaims {
  /** Time enough for the others to replace a leader that is gone. */
  private static final int FETCH_TIMEOUTS_PER_SUCCESSION = 4;

  private final QuorumMember member;
  private final Time time;
  private int claimedEpoch = -1;
  private long firstClaimMs;
  private long lastClaimMs;

  LeaderClaims(QuorumMember member, Time time) {
    this.member = member;
    this.time = time;
  }

  /** Whether the library may see a response that names this leader and epoch. */
  boolean admits(int leader, int epoch, LeaderAndEpoch known) {
    if (leader != member.nodeId()
        || epoch < known.epoch()
        || (epoch == known.epoch() && known.isLeader(leader))) {
      return true;
    }
    lastClaimMs = time.milliseconds();
    if (epoch > claimedEpoch) {
      claimedEpoch = epoch;
      firstClaimMs = lastClaimMs;
    }
    return false;
  }

  void requireNoOtherSelf() {
    long patienceMs = (long) FETCH_TIMEOUTS_PER_SUCCESSION * member.settings().fetchTimeoutMs();
    if (lastClaimMs - firstClaimMs > patienceMs) {
      throw new MetadataStoreException(
          "Other controllers name node %d as their leader, which this process is not: another has the same node.id, or %s has lost data"
              .formatted(member.nodeId(), member.folder()));
    }
  }
}
