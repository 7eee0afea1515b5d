package io.barnabas.conformance.monitoring;

import io.barnabas.conformance.broker.BrokerProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Kafka's admin client and producer, for tests that trigger an event and check how the broker
 * reports it.
 */
public final class Operator implements AutoCloseable {
  private static final Pattern CONSOLE =
      Pattern.compile("Barnabas is ready.* See http://[^:]+:(\\d+)");

  private final Admin admin;
  private final KafkaProducer<String, String> producer;

  public Operator(BrokerProcess process) {
    String address = process.broker().bootstrapServers();
    admin = Admin.create(Map.<String, Object>of("bootstrap.servers", address));
    producer =
        new KafkaProducer<>(
            Map.<String, Object>of(
                "bootstrap.servers",
                address,
                "acks",
                "1",
                "delivery.timeout.ms",
                "30010",
                "linger.ms",
                "5"),
            new StringSerializer(),
            new StringSerializer());
  }

  /** Waits until the node is ready, and returns its console port. */
  public static int consolePort(BrokerProcess process) throws IOException {
    return Integer.parseInt(process.awaitOutput(CONSOLE).group(1));
  }

  public static String logOf(BrokerProcess process) throws IOException {
    return String.join("\n", process.stdout()) + "\n" + String.join("\n", process.stderr());
  }

  public Admin admin() {
    return admin;
  }

  public KafkaProducer<String, String> producer() {
    return producer;
  }

  /** Creates a topic with one partition. The first replica is the preferred leader. */
  public void create(String topic, List<Integer> replicas, Map<String, String> configs)
      throws Exception {
    admin
        .createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)).configs(configs)))
        .all()
        .get();
  }

  /** Writes records of 200 bytes. */
  public void write(String topic, int count) throws Exception {
    String value = "x".repeat(200);
    for (int i = 1; i < count; i++) {
      var _ = producer.send(new ProducerRecord<>(topic, value));
    }
    producer.send(new ProducerRecord<>(topic, value)).get();
  }

  public void set(ConfigResource.Type type, String resource, String name, String value)
      throws Exception {
    AlterConfigOp change =
        new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    admin
        .incrementalAlterConfigs(Map.of(new ConfigResource(type, resource), List.of(change)))
        .all()
        .get();
  }

  @Override
  public void close() {
    producer.close(Duration.ZERO);
    admin.close(Duration.ZERO);
  }
}
