package io.barnabas.coordinator.share.delivery;

import io.barnabas.environment.Clock;
import io.barnabas.record.RecordBatch;

/**
 * Holds new records back until they are old enough. They wait in the log, which is in the order of
 * their arrival, so only the first is looked at.
 */
final class DeliveryDelay {
  private static final long NOTHING_HELD = Long.MIN_VALUE;

  private final Clock clock;
  private long heldTimestampMs = NOTHING_HELD;

  /** Records below this offset were there at that time, whatever their producer's clock says. */
  private long seenEndOffset;

  private long seenMs;

  DeliveryDelay(Clock clock) {
    this.clock = clock;
  }

  /** Looks at the next new batch; false if it has to wait. */
  boolean admits(RecordBatch batch, long logEndOffset, long delayMs) {
    if (delayMs == 0) {
      heldTimestampMs = NOTHING_HELD;
      return true;
    }
    if (batch.lastOffset() >= seenEndOffset) {
      seenEndOffset = logEndOffset;
      seenMs = clock.wallMs();
    }
    heldTimestampMs = batch.maxTimestamp() < 0 ? seenMs : Math.min(batch.maxTimestamp(), seenMs);
    return !holdsBack(delayMs);
  }

  boolean holdsBack(long delayMs) {
    return remainingMs(delayMs) > 0;
  }

  /** Until the batch that was last looked at is due. */
  long remainingMs(long delayMs) {
    return heldTimestampMs == NOTHING_HELD || delayMs == 0
        ? 0
        : heldTimestampMs + delayMs - clock.wallMs();
  }
}
