package io.barnabas.console.cluster;

import io.barnabas.environment.Internal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Spaces out a poll of many partitions while it finds nothing new; brokers announce no changes. A
 * small cluster is polled at the caller's own pace. Any thread.
 */
@Internal
public final class IdleBackoff {
  private static final long MS_PER_PARTITION = 3;
  private static final long MAX_PAUSE_MS = 30_000;

  private final InstantSource clock;
  private Instant polled = Instant.EPOCH;
  private long pauseMs;

  public IdleBackoff(InstantSource clock) {
    this.clock = clock;
  }

  /** A clock that was set back makes it due too. */
  public synchronized boolean isDue() {
    long sinceMs = Duration.between(polled, clock.instant()).toMillis();
    return sinceMs < 0 || sinceMs >= pauseMs;
  }

  public synchronized void onPolled(int partitions, boolean hasChanged) {
    polled = clock.instant();
    pauseMs = hasChanged ? 0 : Math.min(MAX_PAUSE_MS, partitions * MS_PER_PARTITION);
  }
}
