package io.barnabas.simulator.cluster;

import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Test;

class OperationSimulationTest {
  /** An operator's tasks end, and lose nothing. */
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(2).run("OperationSimulationTest", ClusterSimulation::runWithOperator);
  }
}
