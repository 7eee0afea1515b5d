package io.barnabas.conformance.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.SharedBroker;
import io.barnabas.conformance.client.Topics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Deletes the topic, group or offset while the group's first offset commit is in an open
 * transaction.
 */
@ExtendWith(SharedBroker.class)
class PendingOffsetsTest {
  @ParameterizedTest
  @ValueSource(strings = {"topic", "group", "offset"})
  void theCommitDoesNotBringBackWhatWasDeleted(String deleted, Broker broker) throws Exception {
    String name = Topics.create(broker, "pending");
    TopicPartition partition = new TopicPartition(name, 0);
    String servers = broker.bootstrapServers();
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers, "transactional.id", name, "group.id", name);
    var text = new StringSerializer();
    try (Admin admin = Admin.create(settings);
        var producer = new KafkaProducer<>(settings, text, text);
        var consumer =
            new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.sendOffsetsToTransaction(
          Map.of(partition, new OffsetAndMetadata(5)), consumer.groupMetadata());

      switch (deleted) {
        case "topic" -> admin.deleteTopics(List.of(name)).all().get();
        case "group" -> admin.deleteConsumerGroups(List.of(name)).all().get();
        default -> admin.deleteConsumerGroupOffsets(name, Set.of(partition)).all().get();
      }
      producer.commitTransaction();

      var stable = new ListConsumerGroupOffsetsOptions().requireStable(true);
      assertThat(admin.listConsumerGroupOffsets(name, stable).partitionsToOffsetAndMetadata().get())
          .isEmpty();
    }
  }
}
