package io.barnabas.conformance.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types what guides say of three brokers against {@code barnabas cluster try}, and kills one. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ClusterTryTest {
  private static final Pattern KILL = Pattern.compile("kill -9 (\\d+) .*broker 2");
  private static final String PLAN = "increase-replication-factor.json";

  /** For each of three nodes, one as a broker and one as a controller. */
  private final int port = Ports.free(6);

  private final String topics = "bin/kafka-topics.sh --bootstrap-server localhost:" + port;
  private final String reassign =
      "bin/kafka-reassign-partitions.sh --bootstrap-server localhost:" + port;

  @Test
  void threeBrokersStartTakeOverAndStop(@TempDir Path folder) throws IOException {
    Terminal terminal = Terminal.withSharedRuntime(folder, Map.of());
    try (Job cluster =
        terminal.begin(
            "mkdir tmp; export KAFKA_OPTS=\"-Djava.io.tmpdir=$PWD/tmp -XX:TieredStopAtLevel=1\";"
                + " exec bin/barnabas cluster try --port "
                + port)) {
      cluster.awaitOutput("broker 3 at");
      aTopicHasThreeReplicas(terminal);
      partitionsAreMoved(terminal);
      twoTakeOver(cluster);
    }
    assertThat(terminal.output("rm -r runtime libs; ls tmp")).doesNotContain("barnabas");
  }

  private void aTopicHasThreeReplicas(Terminal terminal) {
    terminal.output(topics + " --topic first --create --partitions 1 --replication-factor 3");
    terminal.output(topics + " --topic first --alter --partitions 3");
    awaitOutput(
        terminal,
        topics + " --topic first --describe",
        "Replicas: \\d,\\d,\\d\\s+Isr: \\d,\\d,\\d");
  }

  private void partitionsAreMoved(Terminal terminal) {
    terminal.output(topics + " --create --topic test5 --partitions 3 --replication-factor 1");
    terminal.output(
        "echo '{\"topics\":[{\"topic\":\"test5\"}],\"version\":1}' > topics-to-move.json");
    String proposed =
        terminal
            .output(
                reassign
                    + " --topics-to-move-json-file topics-to-move.json --broker-list \"1,2\" --generate")
            .lines()
            .toList()
            .getLast();
    assertThat(proposed).contains("[1]", "[2]").doesNotContain("[3]");

    carryOut(terminal, proposed);
    carryOut(terminal, proposed.replaceAll("\\[\\d],\"log_dirs\":\\[\"any\"]", "[3,2,1]"));
    awaitOutput(terminal, topics + " --topic test5 --describe", "Replicas: 3,2,1");
  }

  private void carryOut(Terminal terminal, String plan) {
    terminal.output("echo '" + plan + "' > " + PLAN);
    assertThat(terminal.output(reassign + " --reassignment-json-file " + PLAN + " --execute"))
        .contains("Successfully started partition reassignments for test5-0,test5-1,test5-2");
    awaitOutput(
        terminal, reassign + " --reassignment-json-file " + PLAN + " --verify", "is completed");
  }

  /** Types a line until it says something of all three partitions. */
  private static void awaitOutput(Terminal terminal, String line, String pattern) {
    Eventually.holds(
        () -> Pattern.compile(pattern).matcher(terminal.output(line)).results().count() == 3,
        () -> terminal.output(line));
  }

  private static void twoTakeOver(Job cluster) {
    assertThat(greetingsLedBy(2, cluster)).isPositive();
    Matcher kill = KILL.matcher(cluster.output());
    assertThat(kill.find()).isTrue();

    ProcessHandle.of(Long.parseLong(kill.group(1))).orElseThrow().destroyForcibly();

    Eventually.holds(
        () -> greetingsLedBy(1, cluster) == 3 && greetingsLedBy(3, cluster) == 3, cluster::output);
    cluster.awaitOutput("is down");
  }

  /** Going by the last report. */
  private static long greetingsLedBy(int broker, Job cluster) {
    String last =
        cluster
            .output()
            .lines()
            .filter(line -> line.startsWith("broker " + broker + " at"))
            .reduce("", (_, later) -> later);
    return Pattern.compile("greetings-").matcher(last).results().count();
  }
}
