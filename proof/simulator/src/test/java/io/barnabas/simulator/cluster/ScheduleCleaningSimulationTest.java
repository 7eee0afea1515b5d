package io.barnabas.simulator.cluster;

import io.barnabas.simulator.DefectLog;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.mixed.ScheduleCleaningSimulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ScheduleCleaningSimulationTest {
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(8, 200)
        .run(
            "ScheduleCleaningSimulationTest", DefectLog.watching(new ScheduleCleaningSimulation()));
  }
}
