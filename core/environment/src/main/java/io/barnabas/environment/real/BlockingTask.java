package io.barnabas.environment.real;

import io.barnabas.environment.Clock;
import io.barnabas.environment.Disk;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Randomness;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers;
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
  private final OwnShard shard = new OwnShard();
  private final Thread thread;
  private volatile boolean isClosed;

  /** Starts it. The period counts from the end of a run. */
  public BlockingTask(
      Thread.Builder threads, String name, long firstMs, long periodMs, Runnable work) {
    new Tasks(shard).loop(name, Backoff.fixed(periodMs), () -> run(work, periodMs)).runIn(firstMs);
    thread = threads.unstarted(this::loop);
    ProcessTasks.add(shard);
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
      shard.timers.runDue(Defects::guard);
      // Work may leave the flag set, and then nothing would wait.
      Thread.interrupted();
      LockSupport.parkNanos(isClosed ? 0 : shard.timers.nextInNs());
    }
  }

  /** Interrupts a run that is under way, and does not wait for it. */
  @Override
  public void close() {
    isClosed = true;
    ProcessTasks.remove(shard);
    thread.interrupt();
  }

  /** As much of a shard as one task needs. */
  private final class OwnShard implements Shard {
    private final Clock clock = new SystemClock();
    private final TimerQueue timers = new TimerQueue(clock);
    private final Supervisor supervisor = new Supervisor(clock);

    @Override
    public int index() {
      return 0;
    }

    @Override
    public boolean isCurrent() {
      return Thread.currentThread() == thread;
    }

    @Override
    public void execute(Runnable task) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Clock clock() {
      return clock;
    }

    @Override
    public Timers timers() {
      return timers;
    }

    @Override
    public Randomness randomness() {
      return new SystemRandomness();
    }

    @Override
    public Disk disk() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Supervisor supervisor() {
      return supervisor;
    }
  }
}
