package io.barnabas.simulator.cluster;

import io.barnabas.simulator.DefectLog;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.mixed.ScheduleSimulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScheduleSimulationTest {
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(8, 40)
        .run("ScheduleSimulationTest", DefectLog.watching(new ScheduleSimulation()));
  }
}
