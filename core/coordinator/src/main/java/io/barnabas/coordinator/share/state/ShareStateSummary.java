package io.barnabas.coordinator.share.state;

/**
 * How far a share partition has come.
 *
 * @param startOffset -1 until a member has fetched or an operator has set it
 * @param deliveryCompleteCount records from the start offset on that are finished; -1 if unknown
 */
public record ShareStateSummary(
    int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount) {
  /** Of a share partition without state. */
  public static final ShareStateSummary UNINITIALIZED = new ShareStateSummary(0, 0, -1, -1);
}
