package io.barnabas.console.cluster;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Slows the polling of many partitions while nothing changes; brokers do not push changes. The
 * pause grows with the partition count, so a small cluster is not slowed. Thread-safe.
 */
public final class IdleBackoff {
  private static final long MS_PER_PARTITION = 3;
  private static final long MAX_PAUSE_MS = 30_000;

  private final InstantSource clock;
  private Instant polled = Instant.EPOCH;
  private long pauseMs;

  public IdleBackoff(InstantSource clock) {
    this.clock = clock;
  }

  /** Whether the pause has elapsed, or the clock was set back. */
  public synchronized boolean isDue() {
    long sinceMs = Duration.between(polled, clock.instant()).toMillis();
    return sinceMs < 0 || sinceMs >= pauseMs;
  }

  public synchronized void onPolled(int partitions, boolean hasChanged) {
    polled = clock.instant();
    pauseMs = hasChanged ? 0 : Math.min(MAX_PAUSE_MS, partitions * MS_PER_PARTITION);
  }
}
