package io.barnabas.simulator.cluster;

import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;

/** A bucket in every seed. Odd seeds have more elections. */
public final class TieredSimulation extends MixedSimulation {
  @Override
  public Plan plan(long seed) {
    return seed % 2 == 0
        ? Plan.of(seed, Mix.of(seed, true), false)
        : new TieredElections().plan(seed);
  }
}
