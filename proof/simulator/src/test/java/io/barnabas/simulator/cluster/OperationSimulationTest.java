package io.barnabas.simulator.cluster;

import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Test;

class OperationSimulationTest {
  @Test
  void anOperatorsTasksEndAndLoseNothing() {
    SeedRange.fromProperties(2).run("OperationSimulationTest", ClusterSimulation::runWithOperator);
  }
}
