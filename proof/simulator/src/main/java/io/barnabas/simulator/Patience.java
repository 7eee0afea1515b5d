package io.barnabas.simulator;

import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Lets time pass in a world; what is watched and goes wrong meanwhile ends that at once. */
public final class Patience {
  private static final long POLL_NS = 10_000_000;

  private final SimulatedWorld world;
  private final Watch watch;
  private final long limitNs;

  /**
   * @param limitNs how long to wait for what must come to be so
   */
  public Patience(SimulatedWorld world, Watch watch, long limitNs) {
    this.world = world;
    this.watch = watch;
    this.limitNs = limitNs;
  }

  /** Waits for what must come to be so. */
  public void require(BooleanSupplier condition, String otherwise) {
    if (!waitFor(condition, limitNs)) {
      throw new Violation(otherwise);
    }
  }

  /** The same for a condition that costs too much to check after each event. */
  public void poll(BooleanSupplier condition, Supplier<String> otherwise) {
    long endNs = world.nowNs() + limitNs;
    while (!condition.getAsBoolean()) {
      if (world.nowNs() > endNs) {
        throw new Violation(otherwise.get());
      }
      pass(POLL_NS);
    }
  }

  /** Lets exactly so much time pass. */
  public void pass(long durationNs) {
    world.runFor(durationNs);
    watch.check();
  }

  /** Polls until a check has nothing to complain of. */
  public void resolve(Supplier<Optional<String>> complaint) {
    poll(() -> complaint.get().isEmpty(), () -> complaint.get().orElseThrow());
  }

  /** Waits until something is so; false if it is not after so long. */
  public boolean waitFor(BooleanSupplier condition, long durationNs) {
    return world.runUntil(
        () -> {
          watch.check();
          return condition.getAsBoolean();
        },
        durationNs);
  }

  /** Lets a process run for a while, or until it ends. */
  public void run(SimulatedProcess process, long durationNs) {
    waitFor(() -> !process.isAlive(), durationNs);
  }
}
