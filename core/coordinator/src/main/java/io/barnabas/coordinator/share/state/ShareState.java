package io.barnabas.coordinator.share.state;

/**
 * What a partition's leader reads and writes.
 *
 * @param stateEpoch rises when the group's offsets are reset, and fences those who read before
 * @param leaderEpoch of the partition; it fences former leaders
 */
public record ShareState(int stateEpoch, int leaderEpoch, ShareProgress progress) {
  public ShareStateSummary summary() {
    return new ShareStateSummary(
        stateEpoch, leaderEpoch, progress.startOffset(), progress.deliveryCompleteCount());
  }
}
