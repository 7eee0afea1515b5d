package io.barnabas.environment.simulated;

import io.barnabas.environment.DiskWait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Disk threads that the shards of a process share. Slow syncs hold up the lanes of one thread. A
 * hung folder holds up all, since any two keys may share a thread.
 */
final class LanePool {

  private final SimulatedProcess process;
  private final Map<Integer, LaneThread> threads = new HashMap<>();
  private final List<Runnable> held = new ArrayList<>();
  private boolean isStuck;
  private long stuckNs;

  LanePool(SimulatedProcess process) {
    this.process = process;
  }

  /** The thread that a key shares with others. */
  int threadOf(int key) {
    return ((key * 0x9e3779b9) >>> 8) % process.world().diskThreads();
  }

  LaneThread thread(int index) {
    return threads.computeIfAbsent(index, _ -> new LaneThread(process, this));
  }

  boolean isStalled() {
    return isStuck && process.world().nowNs() - stuckNs >= DiskWait.STALL_MS * 1_000_000;
  }

  /** Runs a step now, or when no work here waits for a hung folder any more. */
  void whenFree(Runnable step) {
    if (isStuck) {
      held.add(step);
    } else {
      step.run();
    }
  }

  boolean isStuck() {
    return isStuck;
  }

  /** Work has touched a hung folder. Returns what is to be run when that responds again. */
  Runnable stick() {
    isStuck = true;
    stuckNs = process.world().nowNs();
    return () -> process.world().add(process.world().nowNs(), process, "thawed", this::resume);
  }

  private void resume() {
    isStuck = false;
    while (!isStuck && !held.isEmpty()) {
      held.removeFirst().run();
    }
  }
}
