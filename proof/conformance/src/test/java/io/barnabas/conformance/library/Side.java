package io.barnabas.conformance.library;

import io.barnabas.adapter.kafka.AdaptedConsumer;
import io.barnabas.adapter.kafka.AdaptedProducer;
import io.barnabas.test.TestCluster;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The two implementations of Kafka's interfaces. */
enum Side {
  OFFICIAL,
  ADAPTER;

  Producer<String, String> producer(TestCluster cluster, String... settings) {
    Properties all = properties(cluster, settings);
    return this == OFFICIAL ? new KafkaProducer<>(all) : new AdaptedProducer<>(all);
  }

  Consumer<String, String> consumer(TestCluster cluster, String... settings) {
    Properties all = properties(cluster, settings);
    return this == OFFICIAL ? new KafkaConsumer<>(all) : new AdaptedConsumer<>(all);
  }

  private static Properties properties(TestCluster cluster, String... settings) {
    Properties all = new Properties();
    all.putAll(
        Map.of(
            "key.serializer",
            StringSerializer.class,
            "value.serializer",
            StringSerializer.class,
            "key.deserializer",
            StringDeserializer.class,
            "value.deserializer",
            StringDeserializer.class,
            "enable.metrics.push",
            false,
            "metric.reporters",
            "",
            "enable.auto.commit",
            false));
    all.putAll(GuardedCluster.settings(cluster, settings));
    return all;
  }
}
