package io.barnabas.simulator.cluster;

import io.barnabas.simulator.Simulation;

/** The mixed simulation, with tiered storage in every seed. */
public final class TieredSimulation implements Simulation {
  @Override
  public Outcome run(long seed) {
    return new MixedRun(seed, Mix.of(seed, true)).run();
  }
}
