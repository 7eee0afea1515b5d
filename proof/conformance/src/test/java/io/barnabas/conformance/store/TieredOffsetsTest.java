package io.barnabas.conformance.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the offsets of tiered topics with Apache Kafka, which uses its LocalTieredStorage test
 * plugin.
 */
@Tag("long")
@Timeout(300)
class TieredOffsetsTest {
  @Test
  void listOffsetsAnswersAsKafkaDoes(@TempDir Path ours, @TempDir Path theirs, @TempDir Path bucket)
      throws Exception {
    assertThat(answers(BrokerSettings.in(ours).with("remote.storage.url", "file://" + bucket)))
        .containsExactlyElementsOf(
            answers(
                BrokerSettings.in(theirs)
                    .madeBy(KafkaServer.V4_3.make())
                    .with("remote.log.storage.system.enable", "true")
                    .with(
                        "remote.log.storage.manager.class.name",
                        "org.apache.kafka.server.log.remote.storage.LocalTieredStorage")
                    .with(
                        "remote.log.storage.manager.class.path",
                        Path.of("target/kafka-storage-test.jar").toAbsolutePath().toString())
                    .with("rsm.config.dir", theirs.resolve("remote").toString())
                    .with("remote.log.metadata.manager.listener.name", "PLAINTEXT")
                    .with("rlmm.config.remote.log.metadata.topic.replication.factor", "1")
                    .with("rlmm.config.remote.log.metadata.topic.min.isr", "1")
                    .with("rlmm.config.remote.log.metadata.topic.num.partitions", "1")
                    .with("log.initial.task.delay.ms", "0")
                    .with("log.retention.check.interval.ms", "100")));
  }

  /** KAFKA-20609. Kafka 4.4.0 does not have the fix yet, so there is nothing to compare with. */
  @Test
  void aRecordDatedAheadKeepsNoSegmentOnTheDisk(@TempDir Path folder, @TempDir Path bucket)
      throws Exception {
    try (TieredBroker broker =
            new TieredBroker(
                BrokerSettings.in(folder).with("remote.storage.url", "file://" + bucket));
        var producer = broker.producer(Map.of())) {
      String topic = broker.create(1, 1);
      broker.set(topic, "local.retention.bytes", "-1");
      broker.set(topic, "local.retention.ms", "1000");
      for (int offset = 0; offset < 10; offset++) {
        long timestampMs = System.currentTimeMillis() + (offset == 0 ? 50 * 60_000 : 0);
        producer.send(new ProducerRecord<>(topic, 0, timestampMs, "k".repeat(300_000), "v")).get();
      }

      broker.awaitLocalStart(topic, 0, 9);

      try (var consumer = broker.consumer(Map.of(), topic)) {
        assertThat(TieredBroker.values(consumer, 10)).hasSize(10);
      }
    }
  }

  private static List<String> answers(BrokerSettings settings) throws Exception {
    try (TieredBroker broker = new TieredBroker(settings)) {
      String empty = broker.create(1, 1);
      String topic = broker.createWithTransactions();
      List<String> answers = new ArrayList<>(List.of(ask(broker, empty), ask(broker, topic)));
      try (var producer = broker.producer(Map.of())) {
        producer.send(new ProducerRecord<>(empty, 0, TieredBroker.FIRST_MS, "k", "v")).get();
      }
      answers.add(ask(broker, empty));
      for (int start : List.of(8, 18)) {
        broker
            .admin
            .deleteRecords(
                Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(start)))
            .all()
            .get();
        answers.add(ask(broker, topic));
      }
      return answers;
    }
  }

  private static String ask(TieredBroker broker, String topic) {
    return Stream.of(
            OffsetSpec.earliest(),
            OffsetSpec.latest(),
            OffsetSpec.earliestLocal(),
            OffsetSpec.latestTiered(),
            OffsetSpec.earliestPendingUpload(),
            OffsetSpec.forTimestamp(0),
            OffsetSpec.forTimestamp(TieredBroker.FIRST_MS + 2_500),
            OffsetSpec.forTimestamp(TieredBroker.FIRST_MS + 6_500),
            OffsetSpec.forTimestamp(Long.MAX_VALUE),
            OffsetSpec.maxTimestamp())
        .map(it -> broker.offset(topic, 0, it))
        .map(it -> it.offset() + "@" + it.leaderEpoch().orElse(-1))
        .collect(Collectors.joining(" "));
  }
}
