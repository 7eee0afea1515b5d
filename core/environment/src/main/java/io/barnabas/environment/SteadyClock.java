package io.barnabas.environment;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects leaps of the wall clock with the monotonic clock, so that a wrong time deletes nothing.
 *
 * <p>After a leap forward, an age limit goes by the old time until the leap has lasted as long as
 * that limit. By then everything from before the leap has really reached it, and nothing newer is
 * overdue. So the wait takes no more disk space than an ordinary day. Thread-safe.
 */
public final class SteadyClock implements Clock {
  private static final Logger log = LoggerFactory.getLogger(SteadyClock.class);

  /** A smaller step is a correction. */
  private static final long TOLERANCE_MS = 60_000;

  /** For this long after {@link #acceptLeap}, no suspicion undoes it. */
  private static final long TRUST_MS = 10 * 60_000;

  /** A leap that has lasted this long was right. */
  private static final long MAX_WAIT_MS = 7 * 86_400_000L;

  /**
   * @param originMs the steady time minus the monotonic time
   * @param leapMs how far the wall clock is ahead of the steady time
   * @param sinceMs the monotonic time at which the leap was noticed
   */
  private record State(long originMs, long leapMs, long sinceMs, long suspendedMs) {}

  private final Clock clock;

  /** Threads that replace it at the same time have seen the same leap. */
  private volatile State state;

  private volatile long trustedUntilMs = Long.MIN_VALUE;

  public SteadyClock(Clock clock) {
    this(clock, 0);
  }

  /** Starts with a leap that the wall clock may have made before this process started. */
  public SteadyClock(Clock clock, long leapMs) {
    this.clock = clock;
    long nowMs = monotonicMs();
    state = new State(clock.wallMs() - leapMs - nowMs, leapMs, nowMs, clock.suspendedMs());
  }

  @Override
  public long wallMs() {
    return clock.wallMs();
  }

  @Override
  public long monotonicNs() {
    return clock.monotonicNs();
  }

  @Override
  public long suspendedMs() {
    return clock.suspendedMs();
  }

  @Override
  public long nowForAge(long limitMs) {
    long wallMs = wallMs();
    State now = stateAt(wallMs);
    return now.leapMs() > 0 && monotonicMs() - now.sinceMs() < limitMs
        ? wallMs - now.leapMs()
        : wallMs;
  }

  @Override
  public long stampMs() {
    long wallMs = wallMs();
    return wallMs - Math.min(0, stateAt(wallMs).leapMs());
  }

  @Override
  public void suspectLeap(long aheadMs) {
    long wallMs = wallMs();
    long nowMs = monotonicMs();
    State known = stateAt(wallMs);
    if (aheadMs > TOLERANCE_MS
        && aheadMs >= known.leapMs() - TOLERANCE_MS
        && nowMs >= trustedUntilMs) {
      state = new State(wallMs - aheadMs - nowMs, aheadMs, nowMs, known.suspendedMs());
    }
  }

  @Override
  public void acceptLeap() {
    trustedUntilMs = monotonicMs() + TRUST_MS;
    State now = stateAt(wallMs());
    if (now.leapMs() > 0) {
      accept(now);
    }
  }

  private State accept(State now) {
    log.info("Deletion by age follows the wall clock again");
    State accepted = new State(now.originMs() + now.leapMs(), 0, 0, now.suspendedMs());
    state = accepted;
    return accepted;
  }

  private State stateAt(long wallMs) {
    long nowMs = monotonicMs();
    State known = state;
    if (Math.abs(wallMs - nowMs - known.originMs() - known.leapMs()) > TOLERANCE_MS) {
      known = afterStep(known, wallMs - nowMs, nowMs);
      state = known;
    }
    return known.leapMs() != 0 && nowMs - known.sinceMs() >= MAX_WAIT_MS ? accept(known) : known;
  }

  /** The time that the machine has slept has really passed. */
  private State afterStep(State known, long wallOriginMs, long nowMs) {
    long suspendedMs = clock.suspendedMs();
    long originMs = known.originMs() + suspendedMs - known.suspendedMs();
    long leapMs = wallOriginMs - originMs;
    if (Math.abs(leapMs) <= TOLERANCE_MS) {
      return new State(wallOriginMs, 0, 0, suspendedMs);
    }
    if (Math.abs(leapMs - known.leapMs()) <= TOLERANCE_MS) {
      return new State(originMs, leapMs, known.sinceMs(), suspendedMs);
    }
    log.warn(
        "The clock has leapt by {} s. Check the time synchronization. Until the leap has lasted for their retention, records and offsets expire by the earlier time",
        (leapMs - known.leapMs()) / 1_000);
    return new State(originMs, leapMs, nowMs, suspendedMs);
  }

  private long monotonicMs() {
    return clock.monotonicNs() / 1_000_000;
  }
}
