package io.barnabas.simulator.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.SeedRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class QuorumSimulationTest {
  private static final long SEEDS = 20;

  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(SEEDS / 4, SEEDS).run("QuorumSimulationTest", new QuorumSimulation());
  }

  @Test
  void aSeedRunsTheSameWayEachTime() {
    QuorumSimulation simulation = new QuorumSimulation();
    assertThat(simulation.run(2)).isEqualTo(simulation.run(2));
  }
}
