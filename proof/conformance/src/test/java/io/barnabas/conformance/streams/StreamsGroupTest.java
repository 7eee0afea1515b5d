package io.barnabas.conformance.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Folders;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.console.ConsoleApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Genuine Kafka Streams with {@code group.protocol=streams} on one broker. */
class StreamsGroupTest {
  @TempDir private Path folder;

  private BrokerSettings settings() {
    BrokerSettings settings = BrokerSettings.in(folder.resolve("broker")).forGroups();
    for (Map.Entry<String, String> config : WordCounting.BROKER_CONFIGS.entrySet()) {
      settings = settings.with(config.getKey(), config.getValue());
    }
    return settings;
  }

  @Test
  @Timeout(300)
  void anApplicationGetsItsInternalTopicsAndCounts() throws Exception {
    try (BrokerProcess process = BrokerProcess.start(settings().with("console.port", "0"));
        WordCounting words = new WordCounting(process.broker().bootstrapServers(), folder, 1)) {
      words.start("a", "group.instance.id=a");
      words.write();
      words.awaitAllCounted();
      assertThat(words.awaitStable(1).members()).allMatch(it -> it.instanceId().isPresent());
      assertIsInTheConsole(process);
    }
  }

  private static void assertIsInTheConsole(BrokerProcess process) throws IOException {
    String url = process.awaitOutput(Pattern.compile("See (http://localhost:\\d+) ")).group(1);
    JsonNode group = new ConsoleApi(url).json("/api/groups").path(0);
    assertThat(group.path("protocol").asText()).isEqualTo("streams");
    assertThat(group.findValuesAsText("topic"))
        .contains("sentences")
        .anyMatch(it -> it.endsWith("-repartition"));
    assertThat(group.findValuesAsText("member")).containsOnly(group.at("/members/0/id").asText());
  }

  @Test
  @Tag("long")
  @Timeout(900)
  void aRunningApplicationMovesFromKafkaAndBackWithoutARebalance() throws Exception {
    BrokerSettings settings = settings().with("group.streams.session.timeout.ms", "60000");
    BrokerProcess process = KafkaServer.V4_4.start(settings);
    try (WordCounting words = new WordCounting(process.broker().bootstrapServers(), folder, 1)) {
      words.start("a");
      words.start("b");
      words.write();
      words.awaitAllCounted();
      StreamsGroupDescription onKafka = words.awaitStable(2);

      process.stop();
      process = BrokerProcess.start(settings);
      words.write();
      words.awaitAllCounted();
      assertSame(words.awaitStable(2), onKafka);
      words.start("c");
      StreamsGroupDescription here = words.awaitStable(3);

      process.stop();
      process = backToKafka(settings);
      words.write();
      words.awaitAllCounted();
      assertSame(words.awaitStable(3), here);
    } finally {
      process.close();
    }
  }

  private static BrokerProcess backToKafka(BrokerSettings settings) throws IOException {
    Path metadata = settings.dataFolder().resolve("__cluster_metadata-0");
    Folders.delete(metadata);
    Files.move(metadata.resolveSibling("__cluster_metadata-0.kafka"), metadata);
    return KafkaServer.V4_4.start(settings);
  }

  private static void assertSame(StreamsGroupDescription after, StreamsGroupDescription before) {
    assertThat(after.groupEpoch()).isEqualTo(before.groupEpoch());
    assertThat(after.members())
        .map(it -> it.memberId() + it.memberEpoch())
        .containsExactlyInAnyOrderElementsOf(
            before.members().stream().map(it -> it.memberId() + it.memberEpoch()).toList());
  }
}
