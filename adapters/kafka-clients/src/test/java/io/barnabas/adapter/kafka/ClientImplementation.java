package io.barnabas.adapter.kafka;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The two implementations of Kafka's client interfaces. Tests also run against Kafka's own to
 * validate their expectations.
 */
enum ClientImplementation {
  KAFKA,
  ADAPTER;

  <V> Producer<String, V> producer(StubBroker broker, String... lines) {
    Properties all = settings(broker, lines);
    return this == KAFKA ? new KafkaProducer<>(all) : new AdaptedProducer<>(all);
  }

  Consumer<String, Integer> consumer(StubBroker broker, String... lines) {
    Properties all = settings(broker, lines);
    return this == KAFKA ? new KafkaConsumer<>(all) : new AdaptedConsumer<>(all);
  }

  static Properties settings(StubBroker broker, String... lines) {
    Properties all = new Properties();
    all.put("bootstrap.servers", List.of(broker.address()));
    all.put("key.serializer", StringSerializer.class);
    all.put("value.serializer", StringSerializer.class.getName());
    all.put("key.deserializer", StringDeserializer.class);
    all.put("value.deserializer", IntegerDeserializer.class.getName());
    all.put("enable.metrics.push", false);
    all.put("enable.auto.commit", false);
    all.put("metric.reporters", "");
    all.put("retry.backoff.ms", 10);
    Stream.of(lines).map(it -> it.split("=", 2)).forEach(it -> all.put(it[0], it[1]));
    return all;
  }

  /** The values of the metrics that are tagged with this client id and nothing else. */
  static Map<String, Object> values(Map<MetricName, ? extends Metric> metrics, String clientId) {
    return metrics.values().stream()
        .filter(it -> it.metricName().tags().equals(Map.of("client-id", clientId)))
        .collect(Collectors.toMap(it -> it.metricName().name(), Metric::metricValue, (a, _) -> a));
  }
}
