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
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Types the README and the pages on operations into an unpacked archive, with one broker. */
@Timeout(400)
@Tag("long")
class ManualTest {
  private static final Pattern COMMANDS = Pattern.compile("(?ms)^```sh\n(.*?)^```");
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

      type(terminal, commands("docs/operations/recovery.md"));
      terminal.awaitInFile(LOG, "is ready");
      assertThat(terminal.home().resolve("data.old")).isDirectory();
      assertThat(terminal.home().resolve("metadata.json")).content().contains("greetings");
      assertThat(terminal.output(firstSteps.getLast())).isEqualTo("hello, castle\n");
    }
  }

  private static String type(Terminal terminal, List<String> lines) {
    return lines.stream().map(terminal::output).collect(joining());
  }

  /** Without the indented blocks of numbered steps, which are about clusters. */
  private static List<String> commands(String page) throws IOException {
    return COMMANDS
        .matcher(Files.readString(Archive.checkout().home().resolve(page)))
        .results()
        .flatMap(block -> block.group(1).lines())
        .toList();
  }
}
