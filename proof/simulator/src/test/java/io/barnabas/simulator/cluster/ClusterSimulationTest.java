package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.image.MetadataReplayException;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import io.barnabas.simulator.FaultSearch;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.SeedRange.FailedSeedException;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Violation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ClusterSimulationTest {
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(30, 200).run("ClusterSimulationTest", new ClusterSimulation());
  }

  @Test
  void aPowerCutOfTheWholeSiteLosesNothing() {
    SeedRange.fromProperties(5).run("ClusterSimulationTest", ClusterSimulation::runWithPowerCut);
  }

  @Test
  void twoBrokersThatNothingHappensToReplicate() {
    assertThat(ClusterSimulation.runInPeace(1, 2).summary()).startsWith("2 brokers");
  }

  @Test
  void aSeedRunsTheSameWayEachTime() {
    ClusterSimulation simulation = new ClusterSimulation();
    assertThat(simulation.run(7)).isEqualTo(simulation.run(7));
  }

  @Test
  void anElectionOfAReplicaThatIsNotInSyncIsFound() {
    assertFound(new Flaws(true, FaultPlan.NONE));
  }

  @Test
  void anAcknowledgementOfWhatIsNotOnTheDiskIsFound() {
    assertFound(withoutSyncOf(".*journal"));
  }

  @Test
  void anEpochCheckThatIsLeftOutIsFound() throws ReflectiveOperationException {
    assertFound(
        new PlantedFault(
                "io.barnabas.replication.LeaderEpoch", "admits", code -> code.pop().iconst_1())
            .simulation());
  }

  @Test
  void aHighWatermarkThatIsOneTooHighIsFound() throws ReflectiveOperationException {
    assertFound(
        new PlantedFault(
                "io.barnabas.replication.InSyncReplicas",
                "commonEnd",
                code -> code.lconst_1().ladd())
            .simulation());
  }

  @Test
  @Tag("long")
  void offsetsThatAreReusedAfterAFailedWriteAreFound() throws ReflectiveOperationException {
    assertFound(
        new PlantedFault(
                "io.barnabas.replication.Replica", "lacksSent", code -> code.pop().iconst_0())
            .simulation(FailedWrites.class));
    new SeedRange(0, 5).run("failed writes", new FailedWrites());
  }

  /** The usual mix shows it in fewer than one seed of two hundred. */
  public static final class FailedWrites implements Simulation {
    @Override
    public Outcome run(long seed) {
      return ClusterSimulation.runWithFailedWrites(seed);
    }
  }

  @Test
  @Tag("long")
  void aVoterThatDoesNotSyncIsFound() {
    assertFound(withoutSyncOf(".*__cluster_metadata-0/.*log"));
  }

  private static Flaws withoutSyncOf(String files) {
    return new Flaws(
        false,
        operation ->
            operation.kind() == Kind.SYNC && operation.path().toString().matches(files)
                ? Fault.IGNORE
                : Fault.NONE);
  }

  private static void assertFound(Flaws flaws) {
    assertFound(new ClusterSimulation(flaws));
  }

  private static void assertFound(Simulation flawed) {
    assertThatThrownBy(() -> FaultSearch.run(new SeedRange(0, 200), flawed))
        .isInstanceOf(FailedSeedException.class)
        .hasMessageContaining("--seed")
        .satisfies(found -> System.out.println("As planted: " + found.getMessage()))
        .cause()
        .isInstanceOfAny(Violation.class, MetadataReplayException.class);
  }
}
