package io.barnabas.network;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Timers;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Timers of an event loop. */
final class LoopTimers implements Timers {
  /** Timers of at least this length may run a little late, so that they share a wake-up. */
  private static final long COARSE_FROM_MS = 1_000;

  private static final long COARSE_STEP_NS = 32_000_000;

  private final EventExecutor loop;

  LoopTimers(EventExecutor loop) {
    this.loop = loop;
  }

  @Override
  public Timer schedule(long delayMs, Runnable task) {
    // The loop would keep what a timer throws in a future that nobody looks at.
    Future<?> scheduled =
        loop.schedule(() -> Defects.guard(task), delayNs(delayMs), TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  /** The periodic tasks of all shards would otherwise drift apart, and each wake a thread. */
  private static long delayNs(long delayMs) {
    long delayNs = Math.clamp(TimeUnit.MILLISECONDS.toNanos(delayMs), 0, Long.MAX_VALUE / 2);
    return delayMs < COARSE_FROM_MS
        ? delayNs
        : delayNs + Math.floorMod(-(ShardScheduler.nowNs() + delayNs), COARSE_STEP_NS);
  }
}
