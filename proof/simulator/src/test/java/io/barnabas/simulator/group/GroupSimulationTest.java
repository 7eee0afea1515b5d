package io.barnabas.simulator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import io.barnabas.simulator.FaultSearch;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.SeedRange.FailedSeedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GroupSimulationTest {
  private static final SeedRange SEEDS = SeedRange.fromProperties(15, 60);

  @Test
  void everySeedHolds() {
    SEEDS.run("GroupSimulationTest", new GroupSimulation());
  }

  @Test
  void theSameSeedGivesTheSameTrace() {
    GroupSimulation simulation = new GroupSimulation();
    for (long seed = 0; seed < 3; seed++) {
      assertThat(simulation.run(seed)).isEqualTo(simulation.run(seed));
    }
    assertThat(simulation.run(1)).isNotEqualTo(simulation.run(2));
  }

  @Test
  void commitsThatAreNotReallyWrittenAreFound() {
    GroupSimulation flawed =
        new GroupSimulation(
            operation ->
                operation.kind() == Kind.WRITE
                        && operation.path().toString().contains("__consumer_offsets")
                        && operation.path().toString().endsWith(".log")
                        && operation.number() % 10 == 0
                    ? Fault.IGNORE
                    : Fault.NONE);
    assertThatThrownBy(() -> FaultSearch.run(new SeedRange(0, 50), flawed))
        .isInstanceOf(FailedSeedException.class)
        .hasMessageContaining("--seed");
  }
}
