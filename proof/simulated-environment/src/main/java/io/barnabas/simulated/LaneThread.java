package io.barnabas.simulated;

import java.util.ArrayDeque;

/**
 * A simulated disk thread that slow syncs keep busy. Work runs within one event, but sees the clock
 * advance with each sync, and its result is delayed by that time.
 */
final class LaneThread {
  private final SimulatedProcess process;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final LanePool pool;
  private boolean isBusy;

  LaneThread(SimulatedProcess process, LanePool pool) {
    this.pool = pool;
    this.process = process;
  }

  /** Does the work now, or when the volume responds and earlier work is done. */
  void run(Runnable work) {
    process
        .volume()
        .whenResponsive(
            process,
            () -> {
              waiting.add(work);
              drain();
            });
  }

  /** Delivers a result once the pool is not blocked by a hung folder. */
  void handOn(Runnable result) {
    pool.whenFree(result);
  }

  private void drain() {
    while (!isBusy && !waiting.isEmpty()) {
      if (pool.isStuck()) {
        pool.whenFree(this::drain);
        return;
      }
      long tookNs = process.volume().timeSyncs(pool, waiting.remove());
      if (tookNs > 0) {
        isBusy = true;
        process.world().add(process.world().nowNs() + tookNs, process, "synced", this::resume);
      }
    }
  }

  private void resume() {
    isBusy = false;
    drain();
  }
}
