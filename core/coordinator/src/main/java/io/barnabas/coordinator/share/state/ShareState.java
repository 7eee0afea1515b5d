package io.barnabas.coordinator.share.state;

/**
 * The share state that a partition leader reads and writes.
 *
 * @param stateEpoch increases when the group's offsets are reset, fencing leaders that read the old
 *     state
 * @param leaderEpoch the partition's leader epoch, which fences former leaders
 */
public record ShareState(int stateEpoch, int leaderEpoch, ShareProgress progress) {
  public ShareStateSummary summary() {
    return new ShareStateSummary(
        stateEpoch, leaderEpoch, progress.startOffset(), progress.deliveryCompleteCount());
  }
}
