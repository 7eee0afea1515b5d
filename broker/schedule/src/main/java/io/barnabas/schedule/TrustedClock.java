package io.barnabas.schedule;

import io.barnabas.environment.Clock;

/**
 * A wall clock that ignores forward jumps, which it detects with the monotonic clock. Small forward
 * jumps are accepted after ten minutes. Backward jumps are accepted at once, because they can't
 * cause an early delivery. So is a jump that the machine's sleep explains, or that a producer's
 * clock confirms. Thread-safe.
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

  /** The system reports sleep in steps of 10 ms. */
  private static final long SLEEP_TOLERANCE_MS = 200;

  /** How long a record may have been on its way, if it is to confirm the time. */
  private static final long MAX_TRANSIT_MS = 5_000;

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
  private long suspendedMs;

  /** Added to the monotonic time, so that delays count sleep too. */
  private long sleptMs;

  TrustedClock(Clock clock) {
    this.clock = clock;
    suspendedMs = clock.suspendedMs();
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
    afterMs += countSleep(wallMs - afterMs - wallOriginMs);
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

  /** Returns the part of a jump that was sleep. */
  private long countSleep(long jumpMs) {
    long sleepMs = jumpMs > SLEEP_TOLERANCE_MS ? clock.suspendedMs() - suspendedMs : 0;
    if (sleepMs <= SLEEP_TOLERANCE_MS) {
      return 0;
    }
    suspendedMs += sleepMs;
    long countedMs = jumpMs - sleepMs > SLEEP_TOLERANCE_MS ? sleepMs : jumpMs;
    sleptMs += countedMs;
    return countedMs;
  }

  /**
   * Accepts a jump if a producer's clock shows the new time too. A virtual machine is not told that
   * its host has slept.
   */
  synchronized void compareWith(long producerMs) {
    Reading now = read();
    if (producerMs > 0
        && Math.abs(producerMs - now.wallMs()) < Math.min(MAX_TRANSIT_MS, now.aheadMs() / 10)) {
      maxOriginMs = wallOriginMs;
    }
  }

  private long monotonicMs() {
    return sleptMs + Math.floorDiv(clock.monotonicNs(), 1_000_000);
  }

  /** Describes a forward jump that is too large to accept automatically, or returns "". */
  String problem() {
    long aheadMs = read().aheadMs();
    return aheadMs <= SMALL_JUMP_MS
        ? ""
        : "this broker's clock has jumped ahead by %d s, and records with schedule-at still go by the old time. Correct the clock. If the new time is right, schedule a record with any Kafka client, or restart the broker"
            .formatted(aheadMs / 1_000);
  }
}
