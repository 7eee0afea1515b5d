package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three ZooKeeper servers run from one archive, under ZooKeeper's own commands. */
@Tag("long")
class EnsembleGuideTest {
  private static final List<Integer> IDS = List.of(1, 2, 3);

  @TempDir static Path temporary;
  private static Terminal terminal;

  @BeforeAll
  static void writeTheFiles() throws IOException, InterruptedException {
    terminal =
        Terminal.inNewArchive(
            temporary, Map.of(2181, Ports.free(), 2182, Ports.free(), 2183, Ports.free()));
    String[] servers =
        IDS.stream()
            .map(id -> "server.%d=localhost:%d:%d".formatted(id, Ports.free(), Ports.free()))
            .toArray(String[]::new);
    for (int id : List.of(1, 2, 3, 4)) {
      terminal.output(
          "mkdir zk%1$d && echo %1$d > zk%1$d/myid && cp config/zookeeper.properties zoo%1$d.cfg"
              .formatted(id));
      terminal.edit("zoo" + id + ".cfg", "dataDir=zk" + id, "clientPort=218" + id);
      terminal.edit("zoo" + id + ".cfg", servers);
    }
  }

  @AfterAll
  static void end() {
    terminal.close();
  }

  @Test
  void oneOfThemIsRestartedAndTheOthersGoOn() {
    for (int id : IDS) {
      assertThat(terminal.output("bin/zkServer.sh start zoo" + id + ".cfg")).contains("STARTED");
    }
    terminal.await("bin/zkServer.sh status zoo1.cfg", "Mode: follower");
    terminal.output("bin/zkCli.sh -server localhost:2181 create /castle far");

    assertThat(terminal.output("bin/zkServer.sh restart zoo1.cfg")).contains("STOPPED", "STARTED");
    assertThat(terminal.running()).hasSize(3);
    terminal.await("bin/zkCli.sh -server localhost:2183 get /castle", "far");

    terminal.output("bin/zkServer.sh stop zoo3.cfg");
    assertThat(terminal.running()).hasSize(2);
  }

  /** In namespaces of its own, where the addresses are this machine's. Needs root and iproute2. */
  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.", "127.0.1."})
  void theSampleWithServerLinesIsReachableAtTheirAddresses(String network) {
    String guide =
        """
        ip link set lo up
        for n in 1 2; do
          ip address add 10.0.0.$n dev lo; rm -rf member$n; mkdir member$n; echo $n > member$n/myid
          { cat conf/zoo_sample.cfg; echo dataDir=member$n; echo clientPort=228$n
            echo server.1=10.0.0.1:2888:3888; echo server.2=10.0.0.2:2888:3888; } > conf/member$n.cfg
          bin/zkServer.sh start member$n.cfg
        done
        until bin/zkServer.sh status member1.cfg; do sleep 1; done
        bin/zkCli.sh -server 10.0.0.1:2281 create /village near
        bin/zkCli.sh -server 10.0.0.2:2282 ls /
        bin/zkServer.sh stop member2.cfg
        """
            .replace("10.0.0.", network);

    assertThat(
            terminal
                .begin(
                    "unshare --net --pid --fork --kill-child --mount-proc timeout 200 sh -ec '%s'"
                        .formatted(guide))
                .awaitExit(0))
        .contains("[village, zookeeper]", "STOPPED");
  }

  @Test
  void anIdThatIsNotAmongTheServersIsNamed() {
    assertThat(terminal.refusal("bin/zookeeper-server-start.sh ./zoo4.cfg"))
        .contains("zk4/myid", "server.4", "Change one of the two");
  }
}
