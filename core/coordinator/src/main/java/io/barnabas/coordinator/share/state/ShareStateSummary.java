package io.barnabas.coordinator.share.state;

/**
 * A summary of a share partition's progress.
 *
 * @param startOffset -1 until a member has fetched or an operator has set it
 * @param deliveryCompleteCount the number of finished records from the start offset on; -1 if
 *     unknown
 */
public record ShareStateSummary(
    int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount) {
  public static final ShareStateSummary UNINITIALIZED = new ShareStateSummary(0, 0, -1, -1);
}
