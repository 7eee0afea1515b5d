package io.barnabas.simulator.cluster;

import io.barnabas.simulator.Simulation;

/** The mixed simulation, with tiered storage in every seed. Odd seeds have more elections. */
public final class TieredSimulation implements Simulation {
  @Override
  public Outcome run(long seed) {
    return seed % 2 == 0
        ? new MixedRun(seed, Mix.of(seed, true)).run()
        : new TieredElections().run(seed);
  }
}
