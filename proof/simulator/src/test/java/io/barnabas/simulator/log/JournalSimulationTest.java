package io.barnabas.simulator.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import io.barnabas.simulator.FaultSearch;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.SeedRange.FailedSeedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With a journal every acknowledged record is there after a crash, in order, once. */
@Tag("slow")
class JournalSimulationTest {
  private static final SeedRange SEEDS = SeedRange.fromProperties(50, 200);

  @Test
  void everySeedHolds() {
    SEEDS.run("JournalSimulationTest", new LogSimulation(true));
  }

  @Test
  void theSameSeedGivesTheSameTrace() {
    assertThat(new LogSimulation(true).run(3)).isEqualTo(new LogSimulation(true).run(3));
  }

  @Test
  void aJournalThatOnlySaysItSyncedIsFound() {
    FaultPlan flaw =
        operation ->
            operation.kind() == Kind.SYNC && operation.path().toString().endsWith(".journal")
                ? Fault.IGNORE
                : Fault.NONE;
    assertThatThrownBy(() -> FaultSearch.run(new SeedRange(0, 50), new LogSimulation(true, flaw)))
        .isInstanceOf(FailedSeedException.class);
  }
}
