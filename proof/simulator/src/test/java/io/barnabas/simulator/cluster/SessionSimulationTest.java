package io.barnabas.simulator.cluster;

import io.barnabas.simulator.DefectLog;
import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Test;

class SessionSimulationTest {
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(3, 100)
        .run("SessionSimulationTest", DefectLog.watching(new SessionSimulation()));
  }
}
