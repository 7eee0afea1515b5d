package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every version goes on where the ones before it have stopped. These folders are of the first
 * builds: part of the records is in segments, part only in the journal.
 */
class DataOfReleasesTest {
  private static final Path KEPT = Path.of("src", "test", "resources", "data-of-releases");
  private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

  static List<Path> releases() throws IOException {
    try (Stream<Path> files = Files.list(KEPT)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void areReadAndWrittenOn(Path kept, @TempDir Path folder) throws IOException {
    Command.run("", List.of("tar", "-zxf", kept.toString(), "-C", folder.toString()));
    try (BrokerProcess process = BrokerProcess.start(BrokerSettings.in(folder))) {
      String server = process.broker().bootstrapServers();

      assertThat(records(server, 50)).isEqualTo(writtenBefore());
      assertThat(tool("groups.ConsumerGroupsCommand", "", server, "--describe", "--group=readers"))
          .containsPattern("readers +kept +0 +25 +50 +25 ");
      assertThat(tool("topics.TopicsCommand", "", server, "--describe", "--topic=kept"))
          .contains("retention.ms=-1");

      tool("producer.ConsoleProducerCommand", "new\n", server, "--topic=kept");
      assertThat(records(server, 51)).endsWith("new");
    }
  }

  private static List<String> writtenBefore() {
    List<String> written = new ArrayList<>();
    for (int first : List.of(1, 6)) {
      for (String codec : CODECS) {
        for (int i = first; i < first + 5; i++) {
          written.add(codec + " " + i);
        }
      }
    }
    return written;
  }

  private static List<String> records(String server, int count) throws IOException {
    return tool(
            "consumer.ConsoleConsumerCommand",
            "",
            server,
            "--topic=kept",
            "--from-beginning",
            "--max-messages=" + count)
        .lines()
        .toList();
  }

  private static String tool(String name, String input, String server, String... arguments)
      throws IOException {
    List<String> all = new ArrayList<>(List.of("--bootstrap-server", server));
    all.addAll(Arrays.asList(arguments));
    Command result = Tools.ofBarnabas("io.barnabas.cli." + name, input, all);
    assertThat(result.exitCode()).as(result.errors()).isZero();
    return result.output();
  }
}
