package io.barnabas.broker.cluster;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Tasks;

/**
 * Notices that this process was paused for so long that it may have been fenced. Its sockets are
 * then full of writes, which come before the news of its successor. Thread-safe.
 */
final class OwnPauses {
  /** By then the metadata or a follower have told of a successor. */
  private static final long DOUBT_NS = 5_000_000_000L;

  private final Clock clock;
  private final long limitMs;
  private volatile long tickedNs;
  private volatile long doubtUntilNs;

  OwnPauses(Clock clock, long sessionMs) {
    this.clock = clock;
    limitMs = sessionMs / 2;
    tickedNs = clock.monotonicNs();
    doubtUntilNs = tickedNs;
  }

  void watch(Tasks tasks) {
    tickedNs = clock.monotonicNs();
    tasks.every("pause check", Math.max(1, limitMs / 4), this::tick);
  }

  private void tick() {
    long nowNs = clock.monotonicNs();
    if (isLate(nowNs)) {
      doubtUntilNs = nowNs + DOUBT_NS;
    }
    tickedNs = nowNs;
  }

  private boolean isLate(long nowNs) {
    return NANOSECONDS.toMillis(nowNs - tickedNs) > limitMs;
  }

  boolean hasJustWoken() {
    long nowNs = clock.monotonicNs();
    return isLate(nowNs) || nowNs - doubtUntilNs < 0;
  }
}
