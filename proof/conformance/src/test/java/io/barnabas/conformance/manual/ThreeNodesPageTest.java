package io.barnabas.conformance.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the page "Set up a three-node cluster by hand". Each machine is a folder and
 * two ports.
 */
@Tag("long")
@Timeout(600)
class ThreeNodesPageTest {
  private final int firstPort = Ports.free(6);

  @TempDir Path folder;

  @Test
  void theClusterFormsAndOutlivesItsFirstNode() throws IOException {
    try (ManualPageRunner first = machine(1);
        ManualPageRunner second = machine(2);
        ManualPageRunner third = machine(3)) {
      first.type("format");
      List<ManualPageRunner> all = List.of(first, second, third);
      all.forEach(it -> it.type("kafka-server-start.sh"));
      all.forEach(ManualPageRunner::awaitReady);
      Eventually.holds(() -> voters(first).matches("(.*\"id\": \\d){3}.*"), () -> voters(first));

      first.type("--create");
      assertThat(first.type("--describe --topic").lines())
          .filteredOn(line -> line.matches(".*Isr: \\d,\\d,\\d.*"))
          .hasSize(6);
      first.type("first order");

      first.type("kafka-server-stop.sh");
      first.awaitStopped();
      first.type("second order");
      assertThat(first.type("--from-beginning")).contains("first order\n", "second order\n");
      assertThat(first.untyped()).isEmpty();
    }
  }

  private static String voters(ManualPageRunner page) {
    return page.type("describe --status")
        .lines()
        .filter(line -> line.startsWith("CurrentVoters"))
        .findAny()
        .orElseThrow();
  }

  private ManualPageRunner machine(int id) throws IOException {
    Path own = Files.createDirectory(folder.resolve("kafka" + id));
    ManualPageRunner page =
        new ManualPageRunner(own, "docs/operations/three-nodes.md", "# ")
            .with("node.id=1", "console.port=-1\nnode.id=" + id)
            .with("//kafka1:", "//kafka" + id + ":")
            .with("//:", "//kafka" + id + ":")
            .with("/var/lib/barnabas", own.resolve("data"));
    for (int node = 0; node < 3; node++) {
      page.with("kafka" + (node + 1) + ":9092", "127.0.0.1:" + (firstPort + 2 * node))
          .with("kafka" + (node + 1) + ":9093", "127.0.0.1:" + (firstPort + 2 * node + 1));
    }
    Files.writeString(page.home().resolve("config/server.properties"), page.block("node.id"));
    return page;
  }
}
