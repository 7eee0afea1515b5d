package io.barnabas.conformance.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker process and Kafka's own Java client, with nothing else installed. */
@Tag("quick")
class SmokeTest {
  private static final String TOPIC = "orders";

  @Test
  void aGroupContinuesFromItsCommittedOffsetsAfterTheBrokerIsKilled(@TempDir Path folder)
      throws Exception {
    BrokerSettings settings = BrokerSettings.in(folder).forGroups();
    String address = settings.configs().get("listeners");
    try (BrokerProcess broker = BrokerProcess.start(settings);
        Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      admin.createTopics(List.of(new NewTopic(TOPIC, 6, (short) 1))).all().get();
      produce(address, values(0, 100));
      assertThat(consume(address, 100)).containsExactlyInAnyOrderElementsOf(values(0, 100));
      produce(address, values(100, 150));
      broker.kill();
    }
    try (BrokerProcess _ = BrokerProcess.start(settings)) {
      assertThat(consume(address, 50)).containsExactlyInAnyOrderElementsOf(values(100, 150));
    }
  }

  private static List<String> values(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "order " + i).toList();
  }

  private static void produce(String address, List<String> values) throws Exception {
    Map<String, Object> configs = Map.of("bootstrap.servers", address);
    try (var producer =
        new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer())) {
      List<Future<?>> sent = new ArrayList<>();
      values.forEach(value -> sent.add(producer.send(new ProducerRecord<>(TOPIC, value, value))));
      for (Future<?> acknowledgement : sent) {
        acknowledgement.get();
      }
    }
  }

  private static List<String> consume(String address, int count) {
    Map<String, Object> configs =
        Map.of("bootstrap.servers", address, "group.id", "shop", "auto.offset.reset", "earliest");
    try (var consumer =
        new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(TOPIC));
      List<String> values = new ArrayList<>();
      while (values.size() < count) {
        consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
      }
      consumer.commitSync();
      return values;
    }
  }
}
