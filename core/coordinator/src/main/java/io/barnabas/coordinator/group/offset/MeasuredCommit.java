package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.GroupMetrics;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Clock;

/** A commit from the decision until it is in the log, for those who count. */
record MeasuredCommit(int offsets, Clock clock, GroupMetrics metrics, long decidedNs)
    implements Decision.Outcome {
  @Override
  public void committed() {
    if (offsets > 0) {
      metrics.onOffsetsCommitted(offsets, clock.monotonicNs() - decidedNs);
    }
  }
}
