package io.barnabas.quorum;

import io.barnabas.environment.Clock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's clock with the active controller's. It warns once of a difference, and holds
 * back deletion by age for as long as this one is ahead. One shard.
 */
final class ClockCheck {
  private static final Logger log = LoggerFactory.getLogger(ClockCheck.class);
  private static final long TOLERANCE_MS = 60_000;

  private final Clock clock;
  private long earliestMs = Long.MIN_VALUE;
  private boolean isWatching;

  ClockCheck(Clock clock) {
    this.clock = clock;
  }

  /** The node has caught up: what it hears of from now on is written from now on. */
  void begin() {
    earliestMs = clock.wallMs() - TOLERANCE_MS;
    isWatching = true;
  }

  void onRecord(long writtenMs) {
    long aheadMs = clock.wallMs() - writtenMs;
    if (earliestMs != Long.MIN_VALUE) {
      clock.suspectLeap(aheadMs);
    }
    if (isWatching && (writtenMs < earliestMs || aheadMs < -TOLERANCE_MS)) {
      isWatching = false;
      log.warn(
          "This node's clock is {} min {} the active controller's, so timestamps differ between brokers: synchronize the clocks",
          Math.round(Math.abs(aheadMs) / 60_000.0),
          aheadMs > 0 ? "ahead of" : "behind");
    }
  }
}
