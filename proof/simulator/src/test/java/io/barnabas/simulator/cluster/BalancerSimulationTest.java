package io.barnabas.simulator.cluster;

import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BalancerSimulationTest {
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(1).run("BalancerSimulationTest", ClusterSimulation::runWithBalancer);
  }
}
