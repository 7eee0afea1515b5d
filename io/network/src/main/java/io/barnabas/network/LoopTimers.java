package io.barnabas.network;

import io.barnabas.environment.Timers;
import io.barnabas.environment.task.Defects;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Timers of an event loop. */
final class LoopTimers implements Timers {
  private final EventExecutor loop;

  LoopTimers(EventExecutor loop) {
    this.loop = loop;
  }

  @Override
  public Timer schedule(long delayMs, Runnable task) {
    // The loop would keep what a timer throws in a future that nobody looks at.
    Future<?> scheduled =
        loop.schedule(() -> Defects.guard(task), Math.max(0, delayMs), TimeUnit.MILLISECONDS);
    return () -> scheduled.cancel(false);
  }
}
