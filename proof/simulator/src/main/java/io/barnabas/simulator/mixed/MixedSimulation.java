package io.barnabas.simulator.mixed;

import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Simulation.Outcome;

/**
 * Runs the {@link Plan} of a seed. Nothing that was acknowledged may be lost, and what a command
 * reported must be true. Afterwards the clusters must heal by themselves, every client must make
 * progress, and the replicas must agree.
 */
public class MixedSimulation implements Simulation {
  /** Presets override this method to force or restrict the random choices. */
  public Plan plan(long seed) {
    return Plan.of(seed);
  }

  @Override
  public final Outcome run(long seed) {
    return new MixedRun(seed, plan(seed), false).run();
  }
}
