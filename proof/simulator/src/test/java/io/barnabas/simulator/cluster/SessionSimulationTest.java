package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.simulator.DefectLog;
import io.barnabas.simulator.FaultSearch;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.PlantedFault.Change;
import java.lang.classfile.CodeBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SessionSimulationTest {
  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(3, 100)
        .run("SessionSimulationTest", DefectLog.watching(new SessionSimulation()));
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "PartitionLeader, onCommitted, signal", // a new high watermark
    "PartitionFollower, follow, signal", // a new high watermark on a follower
    "LogEvents, onLogStartOffset, signal",
    "PartitionLeader, release, signal", // a deleted topic
    "FollowerFeed, onUnsynced|onWritten, signal", // records for an idle follower
    "fetch.SessionInbox$Registration, onNews, wake", // waking a waiting fetch
  })
  void aDroppedSignalIsFound(String type, String method, String call) throws Exception {
    assertFound(
        Change.insteadOfCall("io.barnabas.replication." + type, method, call, CodeBuilder::pop));
  }

  @Tag("long")
  @Test
  void anIgnoredChangeOfTheAclsIsFound() throws Exception {
    assertFound(
        Change.insteadOfCall(
            "io.barnabas.broker.fetch.Fetch", "start", "acls", code -> code.pop().ldc("the same")));
  }

  @Tag("long")
  @Test
  void aStaleLastStableOffsetIsFound() throws Exception {
    assertFound(
        Change.atReturn(
            "io.barnabas.replication.fetch.SessionPartition",
            "lastStableOffset",
            code -> code.pop2().lconst_0()));
  }

  private static void assertFound(Change change) throws ReflectiveOperationException {
    Simulation flawed = new PlantedFault(change).simulation(SessionSimulation.class);
    assertThatThrownBy(() -> FaultSearch.run(new SeedRange(0, 40), flawed))
        .satisfies(found -> System.out.println("As planted: " + found.getMessage()))
        .cause()
        .isInstanceOf(Violation.class)
        .hasMessageContaining("A fetch session misses");
  }
}
