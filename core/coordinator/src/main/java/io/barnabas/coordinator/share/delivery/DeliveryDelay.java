package io.barnabas.coordinator.share.delivery;

import io.barnabas.environment.Clock;
import io.barnabas.record.RecordBatch;

/**
 * Holds new records back until the delivery delay has passed. The log is in arrival order, so only
 * the first undelivered batch is checked.
 */
final class DeliveryDelay {
  private static final long NOTHING_HELD = Long.MIN_VALUE;

  private final Clock clock;
  private long heldTimestampMs = NOTHING_HELD;

  /**
   * Records below this offset had arrived by {@code seenMs}, regardless of their producer
   * timestamps.
   */
  private long seenEndOffset;

  private long seenMs;

  DeliveryDelay(Clock clock) {
    this.clock = clock;
  }

  /** Checks the next new batch, and returns false if it is not due yet. */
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

  /** Returns the time until the last checked batch is due. */
  long remainingMs(long delayMs) {
    return heldTimestampMs == NOTHING_HELD || delayMs == 0
        ? 0
        : heldTimestampMs + delayMs - clock.wallMs();
  }
}
