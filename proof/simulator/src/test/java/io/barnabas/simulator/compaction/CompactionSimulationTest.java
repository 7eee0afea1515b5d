package io.barnabas.simulator.compaction;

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

@Tag("slow")
class CompactionSimulationTest {
  private static final SeedRange SEEDS = SeedRange.fromProperties(50, 200);

  @Test
  void everySeedHolds() {
    SEEDS.run("CompactionSimulationTest", new CompactionSimulation());
  }

  @Test
  void theSameSeedGivesTheSameTrace() {
    for (long seed = 0; seed < 3; seed++) {
      assertThat(new CompactionSimulation().run(seed))
          .isEqualTo(new CompactionSimulation().run(seed));
    }
  }

  @Test
  void aJournalThatOnlySaysItSyncedIsFound() {
    assertFound(".journal");
  }

  @Test
  void segmentsThatAreOnlySaidToBeSyncedAreFound() {
    assertFound(".log");
  }

  @Test
  void cleanedSegmentsThatAreOnlySaidToBeSyncedAreFound() {
    assertFound(".log.cleaned");
  }

  private static void assertFound(String suffix) {
    FaultPlan flaw =
        operation ->
            operation.kind() == Kind.SYNC && operation.path().toString().endsWith(suffix)
                ? Fault.IGNORE
                : Fault.NONE;
    assertThatThrownBy(() -> FaultSearch.run(new SeedRange(0, 100), new CompactionSimulation(flaw)))
        .isInstanceOf(FailedSeedException.class);
  }
}
