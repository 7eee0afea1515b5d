package io.barnabas.simulator.cluster;

import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OperationSimulationTest {
  /** An operator's tasks end, and lose nothing. */
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(2).run("OperationSimulationTest", ClusterSimulation::runWithOperator);
  }
}
