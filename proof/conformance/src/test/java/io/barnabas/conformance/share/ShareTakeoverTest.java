package io.barnabas.conformance.share;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Folders;
import io.barnabas.conformance.broker.KafkaServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka and Barnabas each resume from the share group state that the other wrote. */
@Tag("long")
@Timeout(600)
class ShareTakeoverTest {
  @Test
  void aGroupGoesOnWhereKafkaStoppedAndBack(@TempDir Path folder) throws Exception {
    BrokerSettings settings =
        BrokerSettings.in(folder)
            .forGroups()
            .with("share.coordinator.state.topic.num.partitions", "3")
            .with("share.coordinator.state.topic.replication.factor", "1")
            .with("share.coordinator.state.topic.min.isr", "1");
    ShareClients clients;
    try (BrokerProcess kafka = KafkaServer.V4_4.start(settings)) {
      clients = new ShareClients(kafka.broker().bootstrapServers(), "jobs");
      fill(clients);
      assertThat(acceptOnly(clients, 1, 6, Set.of(1L, 3L))).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
      assertThat(offsetOfANewProducer(clients)).isEqualTo(0);
      kafka.stop();
    }
    try (BrokerProcess ours = BrokerProcess.start(settings)) {
      assertThat(acceptOnly(clients, 2, 4, Set.of(0L, 4L))).containsExactly(0L, 2L, 4L, 5L);
      assertThat(offsetOfANewProducer(clients)).isEqualTo(1);
      ours.stop();
    }
    // Roll back as the migration guide describes.
    Path metadata = settings.dataFolder().resolve("__cluster_metadata-0");
    Folders.delete(metadata);
    Files.move(metadata.resolveSibling("__cluster_metadata-0.kafka"), metadata);
    try (BrokerProcess _ = KafkaServer.V4_4.start(settings)) {
      assertThat(acceptOnly(clients, 3, 2, Set.of(2L, 5L))).containsExactly(2L, 5L);
      assertThat(offsetOfANewProducer(clients)).isEqualTo(2);
    }
  }

  /** Detects a reused producer id, with which the broker would drop the record as a duplicate. */
  private static long offsetOfANewProducer(ShareClients clients) throws Exception {
    try (var producer = clients.producer(Map.of())) {
      return producer.send(new ProducerRecord<>("plain", "v")).get().offset();
    }
  }

  private static void fill(ShareClients clients) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", clients.bootstrapServers()));
        var producer = clients.producer(Map.of("linger.ms", 1_000))) {
      admin.createTopics(List.of(new NewTopic(clients.name(), 1, (short) 1))).all().get();
      clients.configure(admin, Map.of("share.delivery.count.limit", "10"));
      IntStream.range(0, 6)
          .forEach(it -> producer.send(new ProducerRecord<>(clients.name(), "v" + it)));
    }
  }

  /**
   * Accepts the given offsets and releases the rest. Delivery counts may exceed the round, because
   * a closing client may fetch once more.
   */
  private static List<Long> acceptOnly(
      ShareClients clients, int round, int deliveries, Set<Long> offsets) {
    try (var member = clients.member(Map.of())) {
      var seen =
          ShareClients.handle(
              member, deliveries, it -> offsets.contains(it.offset()) ? ACCEPT : RELEASE);
      assertThat(seen).allMatch(it -> it.deliveryCount().orElseThrow() >= round);
      return seen.stream().map(it -> it.offset()).toList();
    }
  }
}
