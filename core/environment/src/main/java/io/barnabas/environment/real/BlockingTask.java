package io.barnabas.environment.real;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Clock;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Supervisor;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs periodic blocking work on a dedicated thread, supervised like a shard's {@link Tasks}. The
 * task survives any failure, and {@link ProcessTasks} reports it if it keeps failing or hangs.
 */
public final class BlockingTask implements AutoCloseable {
  private final Clock clock = new SystemClock();
  private final TimerQueue timers = new TimerQueue(clock);
  private final Supervisor supervisor = new Supervisor(clock);
  private final Task task;
  private final Thread thread;
  private final long minPauseMs;
  private long earliestNs = clock.monotonicNs();
  private volatile boolean isWanted;
  private volatile boolean isClosed;

  /** Starts the task. The period is measured from the end of a run. */
  public BlockingTask(
      Thread.Builder threads, String name, long firstMs, long periodMs, Runnable work) {
    this(threads, name, firstMs, periodMs, periodMs, work);
  }

  /**
   * Starts a task that may run before its period is over.
   *
   * @param minPauseMs the pause after a failed run, and before a run that {@link #runSoon} requests
   */
  public BlockingTask(
      Thread.Builder threads,
      String name,
      long firstMs,
      long periodMs,
      long minPauseMs,
      Runnable work) {
    this.minPauseMs = minPauseMs;
    task =
        new Tasks(clock, timers, new SystemRandomness(), supervisor)
            .loop(name, Backoff.fixed(minPauseMs), () -> run(work, periodMs))
            .runIn(firstMs);
    thread = threads.unstarted(this::loop);
    ProcessTasks.add(supervisor);
    thread.start();
  }

  /** Requests a run as soon as the minimum pause is over. May be called from any thread. */
  public void runSoon() {
    isWanted = true;
    LockSupport.unpark(thread);
  }

  /** Ignores exceptions after {@link #close}, because interrupted work may fail in any way. */
  private CompletionStage<Long> run(Runnable work, long periodMs) {
    try {
      work.run();
    } catch (RuntimeException e) {
      if (!isClosed) {
        throw e;
      }
    } finally {
      earliestNs = clock.monotonicNs() + TimeUnit.MILLISECONDS.toNanos(minPauseMs);
    }
    return CompletableFuture.completedStage(periodMs);
  }

  private void loop() {
    while (!isClosed) {
      timers.runDue(Defects::guard);
      if (isWanted) {
        isWanted = false;
        task.runWithin(Math.max(0, Math.ceilDiv(earliestNs - clock.monotonicNs(), 1_000_000)));
      }
      // The work may leave the interrupt flag set, which would make parkNanos return at once.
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
