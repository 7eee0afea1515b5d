package io.barnabas.simulator.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LibrarySimulationTest {
  private static final SeedRange SEEDS = SeedRange.fromProperties(5);

  @Test
  void everySeedHolds() {
    SEEDS.run("LibrarySimulationTest", new LibrarySimulation());
  }

  @Test
  void theSameSeedGivesTheSameTrace() {
    assertThat(new LibrarySimulation().run(1)).isEqualTo(new LibrarySimulation().run(1));
  }
}
