package io.barnabas.simulated;

import io.barnabas.environment.DiskWait;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The disk threads that a process's shards share. Slow syncs delay the lanes of one thread. A hung
 * folder blocks the whole pool, since any two lanes may share a thread.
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

  /** Maps a lane's key to the index of its thread. */
  int threadOf(int key) {
    return ((key * 0x9e3779b9) >>> 8) % process.world().diskThreads();
  }

  LaneThread thread(int index) {
    return threads.computeIfAbsent(index, _ -> new LaneThread(process, this));
  }

  boolean isStalled() {
    return isStuck && process.world().nowNs() - stuckNs >= DiskWait.STALL_MS * 1_000_000;
  }

  /** Runs the step now, or once the pool is no longer blocked by a hung folder. */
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

  /**
   * Blocks the pool because work has accessed a hung folder. Returns the action to run when the
   * folder responds again.
   */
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
