package io.barnabas.http;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Grants slots or bytes to requests in arrival order. A request that needs more than the total runs
 * alone. Thread-safe.
 */
public final class Capacity {
  private final int total;
  private final Semaphore free;

  public Capacity(long total) {
    this.total = Math.clamp(total, 1, Integer.MAX_VALUE);
    free = new Semaphore(this.total, true);
  }

  public int total() {
    return total;
  }

  /** Acquires the amount. Returns an idempotent action that releases it, or empty on timeout. */
  public Optional<Runnable> take(long amount, Duration patience) {
    int taken = Math.clamp(amount, 0, total);
    try {
      if (taken == 0 || free.tryAcquire(taken, patience.toMillis(), TimeUnit.MILLISECONDS)) {
        AtomicInteger held = new AtomicInteger(taken);
        return Optional.of(() -> free.release(held.getAndSet(0)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }
}
