package io.barnabas.simulator.mirror;

import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Simulation.Outcome;

/**
 * Applications move to a second cluster and back, amid faults on both clusters and between them.
 */
public final class MirrorSimulation implements Simulation {
  @Override
  public Outcome run(long seed) {
    return new MirrorRun(seed).run();
  }
}
