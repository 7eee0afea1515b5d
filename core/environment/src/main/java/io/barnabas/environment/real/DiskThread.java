package io.barnabas.environment.real;

import io.barnabas.environment.Volume;
import io.barnabas.environment.task.Defects;
import java.util.ArrayList;
import java.util.List;

/**
 * One thread that does disk work in the order it comes. It takes all that waits at once, and hands
 * what it finished of it to each shard in one task, so that under load a shard is woken once for
 * many results.
 */
final class DiskThread implements Runnable {
  /**
   * A result waits no longer than this for others that could go with it, but for work under way.
   */
  private static final long MAX_HOLD_NS = 100_000;

  private final Volume volume;
  private final Thread thread;
  private final Inbox<DiskTask<?>> inbox = new Inbox<>();
  private final List<ShardLane> lanesWithResults = new ArrayList<>();
  private final CallClock clock;
  private long heldSinceNs;
  private volatile boolean isStarted;
  private volatile boolean finishing;

  DiskThread(String name, Volume volume, CallClock clock) {
    this.volume = volume;
    this.clock = clock;
    thread =
        Thread.ofPlatform()
            .name(name)
            .daemon()
            .uncaughtExceptionHandler((ended, e) -> Defects.report(e))
            .unstarted(this);
    inbox.takenBy(thread);
  }

  /** The first task starts the thread if nobody has. Any thread. */
  synchronized void start() {
    if (!isStarted) {
      thread.start();
      isStarted = true;
    }
  }

  /** Any thread; false when this one has ended. */
  boolean submit(DiskTask<?> task) {
    if (!isStarted) {
      start();
    }
    return inbox.put(task);
  }

  /** Ends the thread once all work is done. */
  synchronized void finish() {
    finishing = true;
    if (!isStarted) {
      // No task can have been put yet, and none starts the thread from now on.
      inbox.closeIfEmpty();
      isStarted = true;
    }
    inbox.wake();
  }

  void awaitEnd() {
    Threads.joinUninterrupted(thread);
  }

  @Override
  public void run() {
    TransferBuffer.reserve();
    clock.attach();
    while (true) {
      if (inbox.drain(this::perform)) {
        handOver();
      } else if (!finishing) {
        inbox.await(Long.MAX_VALUE);
      } else if (inbox.closeIfEmpty()) {
        return;
      }
    }
  }

  private void perform(DiskTask<?> task) {
    clock.start();
    task.perform(volume);
    clock.stop();
    if (lanesWithResults.isEmpty()) {
      heldSinceNs = System.nanoTime();
    }
    if (task.lane().addResult(task)) {
      lanesWithResults.add(task.lane());
    }
    if (System.nanoTime() - heldSinceNs > MAX_HOLD_NS) {
      handOver();
    }
  }

  private void handOver() {
    lanesWithResults.forEach(ShardLane::handOver);
    lanesWithResults.clear();
  }
}
