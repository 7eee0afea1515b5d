package io.barnabas.simulator.cluster;

import io.barnabas.simulator.cluster.Mix.Feature;
import io.barnabas.simulator.cluster.PlantedFault.Change;
import io.barnabas.simulator.mixed.MixedSimulation;
import io.barnabas.simulator.mixed.Plan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plants bugs that return stale committed offsets, and checks that some seed finds each. */
@Tag("long")
class StaleOffsetsTest {
  private static final String STALE = "Stale offset";

  @Test
  void aDeposedCoordinatorThatAnswersFromMemoryIsFound() throws ReflectiveOperationException {
    assertFound(
        Change.atStart(
            "io.barnabas.coordinator.runtime.CoordinatorRuntime",
            "unlessDeposed",
            code -> code.iconst_0().istore(code.parameterSlot(0))));
  }

  @Test
  void aPendingFirstOffsetThatPassesForNoneIsFound() throws ReflectiveOperationException {
    assertFound(
        Change.insteadOfCall(
            "io.barnabas.coordinator.group.offset.OffsetFetches",
            "fetch",
            "addFirstCommits",
            code -> code.pop2().pop2()));
  }

  private static void assertFound(Change fault) throws ReflectiveOperationException {
    MixedSimulationTest.assertFound(
        new MixedSimulation(),
        seed ->
            Plan.of(seed).mirroring().isEmpty() && Plan.of(seed).first().has(Feature.TRANSACTIONS),
        STALE,
        fault);
  }
}
