package io.barnabas.broker.schedule;

import io.barnabas.environment.Clock;

/**
 * A wall clock that ignores forward jumps, which it detects with the monotonic clock. Small forward
 * jumps are accepted after ten minutes. Backward jumps are accepted at once, because they can't
 * cause an early delivery. Thread-safe.
 */
final class TrustedClock {
  /** Differences up to this size between the wall and monotonic clocks count as rounding errors. */
  private static final long TOLERANCE_MS = 2;

  /**
   * Forward jumps up to this size may be NTP corrections, and are accepted after {@link
   * #PROBATION_MS}.
   */
  private static final long SMALL_JUMP_MS = 60_000;

  private static final long PROBATION_MS = 600_000;

  /**
   * One reading.
   *
   * @param aheadMs how far the wall clock has jumped ahead of the trusted time
   * @param originMs the trusted time minus the monotonic time; it changes only by a jump
   * @param jumps how often the wall clock has jumped
   */
  record Reading(long nowMs, long aheadMs, long originMs, long jumps) {
    long wallMs() {
      return nowMs + aheadMs;
    }
  }

  private final Clock clock;
  private long wallOriginMs;
  private long maxOriginMs = Long.MAX_VALUE;
  private long aheadSinceMs;
  private long jumps;

  TrustedClock(Clock clock) {
    this.clock = clock;
    maxOriginMs = read().originMs();
  }

  synchronized Reading read() {
    long beforeMs;
    long wallMs;
    long afterMs;
    // Retry if the thread paused between the clock reads, which would look like a clock jump.
    do {
      beforeMs = monotonicMs();
      wallMs = clock.wallMs();
      afterMs = monotonicMs();
    } while (afterMs - beforeMs > 1);
    if (wallOriginMs <= maxOriginMs) {
      aheadSinceMs = afterMs;
    }
    if (Math.abs(wallMs - afterMs - wallOriginMs) > TOLERANCE_MS) {
      wallOriginMs = wallMs - afterMs;
      jumps++;
    }
    if (afterMs - aheadSinceMs > PROBATION_MS && wallOriginMs - maxOriginMs <= SMALL_JUMP_MS) {
      maxOriginMs = Math.max(maxOriginMs, wallOriginMs);
    }
    long originMs = Math.min(wallOriginMs, maxOriginMs);
    return new Reading(
        wallMs - (wallOriginMs - originMs), wallOriginMs - originMs, originMs, jumps);
  }

  private long monotonicMs() {
    return Math.floorDiv(clock.monotonicNs(), 1_000_000);
  }

  /** Describes a forward jump that is too large to accept automatically, or returns "". */
  String problem() {
    long aheadMs = read().aheadMs();
    return aheadMs <= SMALL_JUMP_MS
        ? ""
        : "this broker's clock has jumped ahead by %d s, and records with schedule-at still go by the old time. Correct the clock, or restart the broker if the new time is right"
            .formatted(aheadMs / 1_000);
  }
}
