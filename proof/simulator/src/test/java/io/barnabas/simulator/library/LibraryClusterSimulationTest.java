package io.barnabas.simulator.library;

import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.cluster.ClusterSimulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LibraryClusterSimulationTest {
  private static final SeedRange SEEDS = SeedRange.fromProperties(3);

  @Test
  void everySeedHolds() {
    SEEDS.run(
        "LibraryClusterSimulationTest", seed -> ClusterSimulation.runWith(seed, LibraryGuest::new));
  }
}
