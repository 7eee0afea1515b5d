package io.barnabas.broker.schedule;

import io.barnabas.environment.Clock;

/**
 * The wall clock without its forward jumps, which the monotonic clock reveals. A backward jump is
 * followed at once, since it makes nothing early. Thread-safe.
 */
final class TrustedClock {
  /** The two clocks differ by less than this through rounding alone. */
  private static final long TOLERANCE_MS = 2;

  /**
   * A time service corrects a clock by such small steps. They are believed once they have lasted.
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
    // A pause of this thread between the two clocks must not pass for a jump.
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

  /** Empty unless an operator has to decide which time is right. */
  String problem() {
    long aheadMs = read().aheadMs();
    return aheadMs <= SMALL_JUMP_MS
        ? ""
        : "this broker's clock has jumped ahead by %d s, and records with schedule-at still go by the old time. Correct the clock, or restart the broker if the new time is right"
            .formatted(aheadMs / 1_000);
  }
}
