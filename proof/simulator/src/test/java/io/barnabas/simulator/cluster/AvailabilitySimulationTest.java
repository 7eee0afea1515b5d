package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.simulator.FaultSearch;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.SeedRange.FailedSeedException;
import io.barnabas.simulator.Simulation;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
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

  /**
   * As in 0.6.0: heartbeats wait on a silent connection, and two seconds of silence always fence.
   */
  @Test
  @Tag("long")
  void aControllerThatFencesAllOverForgottenConnectionsIsFound()
      throws ReflectiveOperationException {
    ClassDesc session = ClassDesc.of("io.barnabas.metadata.session.BrokerSession");
    Simulation flawed =
        new PlantedFault(
                PlantedFault.Change.insteadOfCall(
                    "io.barnabas.broker.cluster.ActiveController",
                    "newChannel",
                    "reconnectWhenSilent",
                    code -> code.pop().pop2().pop2()),
                PlantedFault.Change.insteadOfCall(
                    "io.barnabas.metadata.session.BrokerSessions",
                    "check",
                    "silentMs",
                    code ->
                        code.dup()
                            .invokevirtual(
                                session, "silentMs", MethodTypeDesc.of(ConstantDescs.CD_long))
                            .dup2_x1()
                            .pop2()
                            .invokevirtual(
                                session, "isFast", MethodTypeDesc.of(ConstantDescs.CD_boolean))
                            .iconst_2()
                            .imul()
                            .lshl()))
            .simulation(HiccupSimulation.class);

    long seed =
        LongStream.range(0, 10_000)
            .filter(AvailabilitySimulationTest::forgetsDedicatedControllers)
            .findFirst()
            .orElseThrow();
    assertThatThrownBy(() -> flawed.run(seed))
        .hasMessageContaining("FORGOTTEN_CONNECTIONS")
        .hasMessageContaining("with Kafka's timeouts");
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

  private static boolean forgetsDedicatedControllers(long seed) {
    HiccupSimulation.Plan plan = HiccupSimulation.Plan.of(seed);
    return !plan.shape().isCombined()
        && plan.hiccup().kind() == Hiccup.Kind.FORGOTTEN_CONNECTIONS
        && plan.hiccup().victims() == Hiccup.Nodes.CONTROLLERS
        && plan.hiccup().peers() == Hiccup.Nodes.BROKERS;
  }
}
