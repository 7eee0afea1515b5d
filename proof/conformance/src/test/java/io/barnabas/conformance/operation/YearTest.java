package io.barnabas.conformance.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.PageCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands that run and scale a cluster over SSH, while an official client writes. */
@Tag("long")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class YearTest {
  private final ArrayDeque<String> lines = new ArrayDeque<>();
  private Machines machines;

  @BeforeEach
  void readThePage(@TempDir Path folder) throws IOException {
    lines.addAll(PageCommands.under("docs/operations/cluster.md", "## Set up a cluster over SSH"));
    lines.addAll(PageCommands.under("docs/operations/scaling.md", "## Over SSH"));
    lines.addAll(PageCommands.under("docs/operations/cluster.md", "## Routine tasks"));
    machines = new Machines(folder);
  }

  /** Types on, up to the line that has these words; gives what that one prints. */
  private String upTo(String words) {
    while (!lines.element().contains(words)) {
      machines.type(lines.remove());
    }
    return machines.type(lines.remove());
  }

  @Test
  void thePageWorksAsTyped() {
    try (Machines _ = machines) {
      assertThat(upTo("distribute")).contains("kafka3: node 3 is set up as broker,controller");
      upTo("--create");
      try (Orders orders = new Orders(machines.clients(), Duration.ofMillis(200))) {
        aMachineComesAndGoes();
        theClusterIsLookedAfter();
        orders.assertAllArrived();
      }
      assertThat(upTo("cluster stop")).contains("The cluster is stopped.");
      assertThat(machines.refused("bin/barnabas cluster status --hosts hosts"))
          .doesNotContain("Barnabas");
      assertThat(lines).isEmpty();
    }
  }

  private void aMachineComesAndGoes() {
    assertThat(upTo("cluster join")).contains("node 4 is set up as broker\n", "broker 4 has 0 %");
    assertThat(machines.type("cat hosts; ls ../kafka4/barnabas-node/data"))
        .contains("kafka4", "orders-");
    assertThat(upTo("cluster leave")).contains("kafka4: Barnabas is stopped", "forgotten broker 4");
    assertThat(machines.type("cat hosts")).isEqualTo("kafka1\nkafka2\nkafka3\n");
  }

  private void theClusterIsLookedAfter() {
    assertThat(upTo("cluster replicate")).contains("The replication factor is 3");
    assertThat(upTo("--verify")).contains("orders-0");
    assertThat(upTo("distribute"))
        .contains("keeps its settings", "Next: barnabas cluster rolling-restart");
    machines.type("test -d ../kafka2/barnabas-node/next");
    assertThat(upTo("rolling-restart")).contains("3 of 3").doesNotContain("pause");
    assertThat(upTo("may-stop")).contains("Node 2 may stop");
    assertThat(upTo("cluster status"))
        .contains("all replicas are in sync")
        .doesNotContain("after a restart");
    assertThat(machines.type("bin/kafka-topics.sh --bootstrap-server kafka3:9092 --describe"))
        .containsPattern("Partition: 0\\s+Leader: 1\\s+Replicas: 1,2,3");
  }
}
