package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.simulator.FaultSearch;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.SeedRange.FailedSeedException;
import io.barnabas.simulator.Simulation;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Barnabas keeps a partition available whenever Kafka would. */
@Tag("slow")
class AvailabilitySimulationTest {
  public static final class OrdinaryDays implements Simulation {
    @Override
    public Outcome run(long seed) {
      return ClusterSimulation.runOrdinaryDay(seed);
    }
  }

  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(4, 60).run("AvailabilitySimulationTest", new OrdinaryDays());
    SeedRange.fromProperties(4, 100).run("AvailabilitySimulationTest", new HiccupSimulation());
  }

  /** A slow replica leaves the ISR while its leader's request to shut down is under way. */
  @Test
  void aShutdownWaitsForAReplicaThatHasJustLeft() {
    new SeedRange(7_700_565, 1).run("AvailabilitySimulationTest", new OrdinaryDays());
  }

  @Test
  @Tag("long")
  void aSlowReplicaThatLeavesTheLeaderAloneIsFound() throws ReflectiveOperationException {
    assertFound(
        new PlantedFault(
            PlantedFault.Change.insteadOfCall(
                "io.barnabas.metadata.election.Elections",
                "canSpare",
                "max",
                code -> code.swap().pop())));
  }

  @Test
  @Tag("long")
  void aLastNodeThatWantsProofFromStoppedPeersIsFound() throws ReflectiveOperationException {
    assertFound(
        new PlantedFault(
            "io.barnabas.broker.cluster.StoppedPeers", "note", code -> code.pop().iconst_0()));
  }

  private static void assertFound(PlantedFault fault) throws ReflectiveOperationException {
    Simulation flawed = fault.simulation(OrdinaryDays.class);
    assertThatThrownBy(() -> FaultSearch.run(new SeedRange(0, 200), flawed))
        .isInstanceOf(FailedSeedException.class)
        .cause()
        .hasMessageContaining("Kafka would");
  }

  /** As in 0.7.0, a stalled leader goes whatever its followers lack. */
  @Test
  @Tag("long")
  void aHandOverThatLosesAcknowledgedRecordsIsFound() throws ReflectiveOperationException {
    Simulation flawed =
        new PlantedFault(
                PlantedFault.Change.insteadOfCall(
                    "io.barnabas.replication.HandOver",
                    "acknowledgesAlone",
                    "max",
                    code -> code.pop2()))
            .simulation(HiccupSimulation.class);
    long seed =
        LongStream.range(0, 100_000)
            .filter(AvailabilitySimulationTest::stallsBehindABurst)
            .findFirst()
            .orElseThrow();

    assertThatThrownBy(() -> flawed.run(seed)).hasMessageContaining("lost records instead of 0");
  }

  private static boolean stallsBehindABurst(long seed) {
    HiccupSimulation.Plan plan = HiccupSimulation.Plan.of(seed);
    return plan.acks() == 1
        && plan.hasBacklog()
        && plan.hiccup().kind() == Hiccup.Kind.DISK_STALL
        && plan.hiccup().victims() == Hiccup.Nodes.ONE_BROKER
        && plan.hiccup().durationMs() == 8_000;
  }
}
