package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.support.MessageBuilder;

/**
 * Spring Kafka and kcat schedule order-expiry messages and cancel each other's messages, while
 * every node is killed in turn.
 */
@Tag("long")
@Timeout(600)
class OrderDeadlinesTest {
  private static final int ORDERS_PER_ROUND = 1_000;

  @BeforeAll
  static void requireKcat() throws IOException {
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v kcat")).exitCode() == 0,
        "kcat is not installed");
  }

  @Test
  void eachUnpaidOrderExpiresOnceAndNotEarly(@TempDir Path folder) throws Exception {

    try (ThreeNodes nodes =
        ThreeNodes.start(folder, _ -> Map.of("console.port", "-1", "num.network.threads", "4"))) {
      String servers =
          IntStream.rangeClosed(1, 3)
              .mapToObj(it -> nodes.broker(it).bootstrapServers())
              .collect(Collectors.joining(","));
      Map<String, Object> settings =
          Map.of(
              "bootstrap.servers",
              servers,
              "group.id",
              "shop",
              "isolation.level",
              "read_committed",
              "auto.offset.reset",
              "earliest");
      createTopics(nodes, settings);
      var producers =
          new DefaultKafkaProducerFactory<>(
              settings, new StringSerializer(), new StringSerializer());
      var template = new KafkaTemplate<>(producers);
      Map<String, ConsumerRecord<String, String>> byOffset = new ConcurrentHashMap<>();
      var properties = new ContainerProperties("expired");
      properties.setMessageListener(
          (MessageListener<String, String>)
              it -> byOffset.put(it.partition() + "@" + it.offset(), it));
      var listener =
          new KafkaMessageListenerContainer<>(
              new DefaultKafkaConsumerFactory<>(
                  settings, new StringDeserializer(), new StringDeserializer()),
              properties);
      listener.start();
      try {
        Map<String, Long> dueMs = new HashMap<>();
        for (int node = 1; node <= 3; node++) {
          kcat(servers, "paid" + node, "-H schedule-delay=30s -H schedule-id=paid" + node);
          send(template, "paid" + node, "schedule-cancel", "paid" + node).get();
          send(template, "also" + node, "schedule-delay", "30s").get();
          kcat(servers, "also" + node, "-H schedule-cancel=also" + node);
          dueMs.put("kcat" + node, System.currentTimeMillis() + 32_000);
          kcat(servers, "kcat" + node, "-H schedule-delay=32s");
          for (int i = 0; i < ORDERS_PER_ROUND; i++) {
            dueMs.put(node + "-" + i, System.currentTimeMillis() + 8L * i);
            var _ = send(template, node + "-" + i, "schedule-delay", 8 * i + "ms");
          }
          int begun = dueMs.size() - ORDERS_PER_ROUND * 3 / 4;
          Eventually.holds(() -> byOffset.size() > begun, byOffset::size);
          nodes.process(node).kill();
          nodes.restart(node);
          nodes.process(node).awaitReady();
        }
        Eventually.holds(
            () ->
                byOffset.values().stream()
                    .map(ConsumerRecord::key)
                    .collect(Collectors.toSet())
                    .containsAll(dueMs.keySet()),
            byOffset::size);
        assertThat(byOffset.values())
            .hasSameSizeAs(dueMs.keySet())
            .allMatch(it -> it.timestamp() >= dueMs.get(it.key()));
      } finally {
        listener.stop();
        producers.destroy();
      }
    }
  }

  private static void createTopics(ThreeNodes nodes, Map<String, Object> settings)
      throws Exception {
    try (Admin admin = Admin.create(settings)) {
      while (admin.describeCluster().nodes().get().size() < 3) {
        nodes.process(3).awaitReady();
      }
      admin
          .createTopics(
              List.of(
                  new NewTopic("expired", 5, (short) 3),
                  new NewTopic("deadlines", 3, (short) 3)
                      .configs(Map.of("schedule.target", "expired"))))
          .all()
          .get();
    }
  }

  private static Future<?> send(
      KafkaTemplate<String, String> template, String order, String header, String value) {
    return template.send(
        MessageBuilder.withPayload("unpaid")
            .setHeader(KafkaHeaders.TOPIC, "deadlines")
            .setHeader(KafkaHeaders.KEY, order)
            .setHeader(header, value)
            .setHeader("schedule-id", order)
            .build());
  }

  private static void kcat(String servers, String order, String headers) throws IOException {
    Command run =
        Command.run(
            "order\n",
            List.of(
                "kcat -P -b %s -t deadlines -X enable.idempotence=true -k %s %s"
                    .formatted(servers, order, headers)
                    .split(" ")));
    assertThat(run.exitCode()).as("%s", run).isZero();
  }
}
