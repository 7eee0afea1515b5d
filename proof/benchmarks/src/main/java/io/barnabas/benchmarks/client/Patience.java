package io.barnabas.benchmarks.client;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Bounds a wait, so that a stalled broker fails its row. */
public final class Patience {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PAUSE = Duration.ofMillis(5);

  private Patience() {}

  public static void await(String what, BooleanSupplier isDone) {
    long startNanos = System.nanoTime();
    while (!isDone.getAsBoolean()) {
      if (System.nanoTime() - startNanos > LIMIT.toNanos()) {
        throw new IllegalStateException("Timed out waiting for " + what);
      }
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }
}
