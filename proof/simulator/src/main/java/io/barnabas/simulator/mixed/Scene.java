package io.barnabas.simulator.mixed;

import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The context shared by all parts of a simulation run. */
record Scene(
    SimulatedWorld world,
    Watch watch,
    Patience patience,
    SeededRandomness chance,
    List<String> story) {
  private static final Logger LOG = LoggerFactory.getLogger(Scene.class);
  static final long MS = 1_000_000;
  static final long LIMIT_NS = 30_000 * MS;

  static Scene of(long seed) {
    SimulatedWorld world = new SimulatedWorld(seed);
    Watch watch = new Watch();
    return new Scene(
        world,
        watch,
        new Patience(world, watch, LIMIT_NS),
        world.randomness().fork(),
        new ArrayList<>());
  }

  /** Records a step for the failure report. */
  void tell(Object step) {
    LOG.info("Step: {}", step);
    story.add(step + " at " + world.nowNs() / MS);
  }

  /** Lets a random time pass. */
  void pass(int maxMs) {
    patience.waitFor(() -> false, chance.nextLong(maxMs * MS));
  }

  void later(int maxMs, Runnable task) {
    world.schedule(chance.nextLong(maxMs * MS), "scene", () -> watch.guard(task));
  }

  /** Like {@link Patience#resolve}, for a check that makes requests. */
  void resolve(Supplier<Optional<String>> check) {
    AtomicReference<Optional<String>> complaint = new AtomicReference<>(Optional.empty());
    patience.poll(
        () -> {
          Optional<String> found = check.get();
          complaint.set(found);
          found.ifPresent(_ -> pass(100));
          return found.isEmpty();
        },
        () -> Objects.requireNonNull(complaint.get()).orElseThrow());
  }
}
