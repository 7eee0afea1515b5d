package io.barnabas.simulator.cluster;

import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Test;

class MixedSimulationTest {
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(3).run("MixedSimulationTest", new MixedSimulation());
  }
}
