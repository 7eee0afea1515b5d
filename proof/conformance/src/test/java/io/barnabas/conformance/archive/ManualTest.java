package io.barnabas.conformance.archive;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands from the README and the operations pages in an unpacked archive, with one
 * broker.
 */
@Timeout(400)
@Tag("long")
class ManualTest {
  private static final String LOG = "logs/kafkaServer.out";

  @Test
  void aBrokerIsUsedMonitoredBackedUpAndRestored(@TempDir Path folder) throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/curl")), "curl is not installed");
    try (Terminal terminal =
        Terminal.inNewArchive(folder, Map.of(9092, Ports.free(), 8048, Ports.free()))) {
      terminal.edit("config/server.properties", "port=9092", "console.port=8048");
      terminal.output("bin/kafka-server-start.sh -daemon");
      terminal.awaitInFile(LOG, "is ready");
      List<String> firstSteps =
          commands("README.md").stream().filter(it -> it.contains("greetings")).toList();

      assertThat(type(terminal, firstSteps)).endsWith("hello, castle\n");
      assertThat(type(terminal, commands("docs/operations/monitoring.md")))
          .startsWith("NodeId")
          .contains("kafka_log_log_size{topic=\"greetings\"");
      assertThat(type(terminal, commands("docs/operations/troubleshooting.md")))
          .contains("greetings-2", "TransactionalId", "payload: hello, castle");

      type(terminal, commands("docs/operations/production.md"));

      List<String> trial =
          commands("docs/evaluate.md").stream()
              .map(it -> it.replace("--duration 60", "--duration 3"))
              .toList();
      assertThat(trial)
          .hasSize(2)
          .allSatisfy(it -> assertThat(terminal.output(it)).containsPattern("Lost:? +0"));
      type(terminal, commands("docs/operations/report-a-bug.md"));
      assertThat(terminal.home().resolve("barnabas-report.zip")).isNotEmptyFile();

      type(terminal, withoutSystemd("## Copy the files"));
      assertThat(terminal.home().resolve("metadata.json")).content().contains("greetings");
      terminal.output(
          "bin/kafka-topics.sh --create --topic trial --bootstrap-server localhost:9092");

      type(terminal, withoutSystemd("## Restore the files"));
      assertThat(terminal.home().resolve("data.old/trial-0")).isDirectory();
      assertThat(
              terminal
                  .output("bin/kafka-topics.sh --list --bootstrap-server localhost:9092")
                  .lines())
          .contains("greetings")
          .doesNotContain("trial");
      assertThat(terminal.output(firstSteps.getLast())).isEqualTo("hello, castle\n");
    }
  }

  private static List<String> withoutSystemd(String heading) throws IOException {
    return PageCommands.under("docs/operations/backup.md", heading).stream()
        .filter(line -> !line.contains("sudo "))
        .toList();
  }

  @Test
  void theConsoleGetsAPassword(@TempDir Path folder) throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/curl")), "curl is not installed");
    try (Terminal terminal =
        Terminal.inNewArchive(folder, Map.of(9092, Ports.free(), 8048, Ports.free()))) {
      String password = " | bin/barnabas password --console http://localhost:8048";
      String status =
          "curl -s --noproxy '*' -o /dev/null -w '%{http_code}' localhost:8048/api/clusters";
      terminal.edit("config/server.properties", "port=9092", "console.port=8048");
      terminal.output("bin/kafka-server-start.sh -daemon");
      terminal.await(status, "200");

      terminal.output("echo 'the first phrase'" + password);

      assertThat(terminal.output(status)).isEqualTo("401");
      assertThat(terminal.typed("printf 'a guess\\nthe second phrase\\n'" + password).exitCode())
          .isNotZero();
      terminal.output("printf 'the first phrase\\nthe second phrase\\n'" + password);
    }
  }

  /** The tool's jars come from Maven Central at the first use. */
  @Test
  void aJobLogsInWithADelegationToken(@TempDir Path folder) throws Exception {
    try (Terminal terminal = Terminal.inNewArchive(folder, Map.of(9092, Ports.free(6)))) {
      String server = " --bootstrap-server localhost:9092 --command-config ";
      terminal.edit(
          "config/server.properties",
          "port=9092",
          "console.port=-1",
          "delegation.token.secret.key=the castle");
      terminal.output("bin/barnabas secure && bin/kafka-server-start.sh -daemon");

      String created =
          terminal.output(
              "bin/kafka-delegation-tokens.sh --create --max-life-time-period -1"
                  + server
                  + "config/security/client.properties");
      Matcher token = Pattern.compile("(?m)^(\\S+)\\s+(\\S+=)\\s+User:admin").matcher(created);
      assertThat(token.find()).as(created).isTrue();
      terminal.output("cp config/security/client.properties job.properties");
      terminal.edit(
          "job.properties",
          "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required"
              + " username=\"%s\" password=\"%s\" tokenauth=true;"
                  .formatted(token.group(1), token.group(2)));

      terminal.await(
          "bin/kafka-topics.sh --create --if-not-exists --topic jobs"
              + server
              + "job.properties && echo done",
          "done");
      assertThat(terminal.output("bin/kafka-topics.sh --list" + server + "job.properties"))
          .contains("jobs");
    }
  }

  private static String type(Terminal terminal, List<String> lines) {
    return lines.stream().map(terminal::output).collect(joining());
  }

  /**
   * Returns the page's commands, except the indented blocks of numbered steps, which apply to
   * clusters.
   */
  private static List<String> commands(String page) throws IOException {
    return PageCommands.outsideSteps(page);
  }
}
