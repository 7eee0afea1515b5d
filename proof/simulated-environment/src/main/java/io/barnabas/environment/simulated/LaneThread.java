package io.barnabas.environment.simulated;

import java.util.ArrayDeque;

/**
 * The thread of a lane, which slow syncs keep busy. Its work is done at one moment, but sees the
 * clock move with each sync, and what it hands on arrives that much later.
 */
final class LaneThread {
  private final SimulatedProcess process;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private boolean isBusy;

  LaneThread(SimulatedProcess process) {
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

  private void drain() {
    while (!isBusy && !waiting.isEmpty()) {
      long tookNs = process.volume().timeSyncs(waiting.remove());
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
