package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.streams.WordCounting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the tools for share groups, streams groups and client metrics against the release archive's
 * broker.
 */
@Tag("long")
@Timeout(300)
class QueueToolsTest {
  private static final int PORT = Ports.free();

  @TempDir static Path temporary;
  private static Terminal terminal;

  @BeforeAll
  static void start() throws IOException, InterruptedException {
    terminal = Terminal.inNewArchive(temporary, Map.of(9092, PORT, 9093, Ports.free()));
    terminal.edit("config/server.properties", "port=9092", "console.port=-1");
    WordCounting.BROKER_CONFIGS.forEach(
        (name, value) ->
            terminal.output("echo %s=%s >> config/server.properties".formatted(name, value)));
    terminal.output("bin/kafka-server-start.sh -daemon config/server.properties");
    terminal.output(
        "printf 'one\\ntwo\\n' | bin/kafka-console-producer.sh --bootstrap-server localhost:9092 --topic jobs");
  }

  @AfterAll
  static void stop() {
    terminal.close();
  }

  @Test
  void aQueueIsReadDescribedResetAndDeleted() {
    String read = "--topic jobs --group workers --max-messages 2";
    fromTheBeginning("workers");
    assertThat(tool("console-share-consumer", read)).contains("one\ntwo\n");
    assertThat(tool("share-groups", "--list")).contains("workers");
    assertThat(tool("share-groups", "--describe --group workers"))
        .containsPattern("workers +jobs +0 +2 +0");
    assertThat(tool("share-groups", "--describe --state --group workers")).contains("Empty");

    tool("share-groups", "--reset-offsets --group workers --topic jobs --to-earliest --execute");
    assertThat(tool("share-groups", "--describe --group workers"))
        .containsPattern("workers +jobs +0 +0 +2");
    assertThat(tool("console-share-consumer", read)).contains("one\ntwo\n");

    assertThat(tool("share-groups", "--delete --group workers")).contains("was successful");
    assertThat(tool("share-groups", "--list")).doesNotContain("workers");
  }

  @Test
  void theTestConsumersReadAQueue() {
    fromTheBeginning("timed");
    assertThat(tool("share-consumer-perf-test", "--topic jobs --group timed --num-records 2"))
        .containsPattern(", 2, \\d+");
    fromTheBeginning("checked");
    assertThat(
            tool("verifiable-share-consumer", "--topic jobs --group-id checked --max-messages 2"))
        .contains("records_consumed", "offsets_acknowledged");
  }

  @Test
  void aSubscriptionToClientMetricsIsKept() {
    tool("client-metrics", "--alter --name all --metrics org.apache.kafka. --interval 5000");
    assertThat(tool("client-metrics", "--list")).contains("all");
    assertThat(tool("client-metrics", "--describe --name all")).contains("interval.ms=5000");
  }

  @Test
  @Timeout(900)
  void aStreamsGroupIsDescribedResetAndDeleted() throws Exception {
    try (WordCounting words = new WordCounting("localhost:" + PORT, temporary, 1)) {
      words.start("a");
      words.write();
      words.awaitAllCounted();
      words.awaitStable(1);
      assertThat(tool("streams-groups", "--list --state")).containsPattern("words +Stable");
      assertThat(tool("streams-groups", "--describe --members --group words")).contains("ACTIVE");
      assertThat(tool("streams-groups", "--describe --group words"))
          .containsPattern("words +\\S+ +0 +\\d+");

      words.kill("a");
      Eventually.holds(
          () -> tool("streams-groups", "--list --state").contains("Empty"), () -> "a member stays");
      assertThat(
              tool(
                  "streams-groups",
                  "--reset-offsets --group words --all-input-topics --to-earliest --execute"))
          .containsPattern("words +\\S+ +0 +0");
      assertThat(tool("streams-groups", "--delete --group words --delete-all-internal-topics"))
          .contains("was successful");
      assertThat(tool("streams-groups", "--list")).doesNotContain("words");
      assertThat(words.admin().listTopics().names().get())
          .noneMatch(it -> it.endsWith("-changelog"));
    }
  }

  private static void fromTheBeginning(String group) {
    tool(
        "configs",
        "--entity-type groups --alter --add-config share.auto.offset.reset=earliest --entity-name "
            + group);
  }

  private static String tool(String name, String arguments) {
    return terminal.output(
        "bin/kafka-%s.sh --bootstrap-server localhost:9092 %s".formatted(name, arguments));
  }
}
