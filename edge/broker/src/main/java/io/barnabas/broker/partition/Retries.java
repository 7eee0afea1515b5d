package io.barnabas.broker.partition;

import io.barnabas.environment.Timers;
import org.jspecify.annotations.Nullable;

/** Tries a partition's disk again, after pauses that grow. One attempt waits at a time. */
final class Retries {
  private static final long FIRST_MS = 1_000;
  private static final long MAX_MS = 30_000;

  private final Timers timers;
  private long pauseMs = FIRST_MS;
  private Timers.@Nullable Timer waiting;
  private boolean isEnded;

  Retries(Timers timers) {
    this.timers = timers;
  }

  long pauseMs() {
    return pauseMs;
  }

  void later(Runnable attempt) {
    cancel();
    if (!isEnded) {
      waiting = timers.schedule(pauseMs, attempt);
    }
    pauseMs = Math.min(MAX_MS, pauseMs * 2);
  }

  void reset() {
    cancel();
    pauseMs = FIRST_MS;
  }

  void end() {
    cancel();
    isEnded = true;
  }

  private void cancel() {
    if (waiting != null) {
      waiting.cancel();
    }
  }
}
