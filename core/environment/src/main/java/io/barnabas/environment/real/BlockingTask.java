package io.barnabas.environment.real;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Internal;
import io.barnabas.environment.task.Backoff;
import io.barnabas.environment.task.Defects;
import io.barnabas.environment.task.Supervisor;
import io.barnabas.environment.task.Tasks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;

/**
 * Periodic work that blocks, on a thread of its own. It is supervised as the {@link Tasks} of a
 * shard are: no failure ends it, and {@link ProcessTasks} names it if it keeps failing or hangs.
 */
@Internal
public final class BlockingTask implements AutoCloseable {
  private final Clock clock = new SystemClock();
  private final TimerQueue timers = new TimerQueue(clock);
  private final Supervisor supervisor = new Supervisor(clock);
  private final Thread thread;
  private volatile boolean isClosed;

  /** Starts it. The period counts from the end of a run. */
  public BlockingTask(
      Thread.Builder threads, String name, long firstMs, long periodMs, Runnable work) {
    new Tasks(clock, timers, new SystemRandomness(), supervisor)
        .loop(name, Backoff.fixed(periodMs), () -> run(work, periodMs))
        .runIn(firstMs);
    thread = threads.unstarted(this::loop);
    ProcessTasks.add(supervisor);
    thread.start();
  }

  /** Work that is interrupted by {@link #close} may fail in any way. */
  private CompletionStage<Long> run(Runnable work, long periodMs) {
    try {
      work.run();
    } catch (RuntimeException e) {
      if (!isClosed) {
        throw e;
      }
    }
    return CompletableFuture.completedStage(periodMs);
  }

  private void loop() {
    while (!isClosed) {
      timers.runDue(Defects::guard);
      // Work may leave the flag set, and then nothing would wait.
      Thread.interrupted();
      LockSupport.parkNanos(isClosed ? 0 : timers.nextInNs());
    }
  }

  /** Interrupts a run that is under way, and does not wait for it. */
  @Override
  public void close() {
    isClosed = true;
    ProcessTasks.remove(supervisor);
    thread.interrupt();
  }
}
