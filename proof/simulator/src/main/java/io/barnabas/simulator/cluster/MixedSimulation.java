package io.barnabas.simulator.cluster;

import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Simulation.Outcome;

/**
 * Simulates a small cluster with a {@link Mix} of features and faults, among them a bad disk on one
 * node at a time. Nothing that was acknowledged may be lost. Afterwards the cluster must heal by
 * itself, every client must make progress, and the replicas must agree.
 */
public final class MixedSimulation implements Simulation {
  @Override
  public Outcome run(long seed) {
    return new MixedRun(seed, Mix.of(seed)).run();
  }
}
