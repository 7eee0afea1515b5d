package io.barnabas.conformance.aged;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** A cluster's address, with the Java clients that write and administer its logs. */
final class Endpoint implements AutoCloseable {
  private final String server;
  private final Admin admin;
  private final KafkaProducer<String, String> producer;
  private @Nullable KafkaProducer<String, String> transactional;

  Endpoint(Broker broker) {
    server = broker.bootstrapServers();
    admin = Admin.create(Map.of("bootstrap.servers", server));
    producer = newProducer(Map.of("enable.idempotence", false));
  }

  /** Returns the settings of a broker that ages its logs without delay. They suit Kafka too. */
  static BrokerSettings settings(Path folder) {
    return BrokerSettings.in(folder)
        .forGroups()
        .with("auto.create.topics.enable", "false")
        .with("console.port", "-1")
        .with("log.cleaner.backoff.ms", "100")
        .with("log.cleaner.dedupe.buffer.size", "4194304")
        .with("log.initial.task.delay.ms", "0")
        .with("log.retention.check.interval.ms", "500")
        .with("offsets.topic.replication.factor", "1")
        .with("transaction.state.log.num.partitions", "1")
        .with("transaction.state.log.replication.factor", "1")
        .with("transaction.state.log.min.isr", "1");
  }

  String server() {
    return server;
  }

  Admin admin() {
    return admin;
  }

  /** Returns a producer without idempotence, for which compaction keeps no empty batch. */
  KafkaProducer<String, String> producer() {
    return producer;
  }

  KafkaProducer<String, String> transactionalProducer() {
    if (transactional == null) {
      transactional = newProducer(Map.of("transactional.id", "aging"));
      transactional.initTransactions();
    }
    return transactional;
  }

  /** The producer sends only full or flushed batches, so that each run writes the same batches. */
  KafkaProducer<String, String> newProducer(Map<String, Object> configs) {
    Map<String, Object> all = new HashMap<>(configs);
    all.putAll(Map.of("bootstrap.servers", server, "linger.ms", 60_000, "retry.backoff.ms", 10));
    // A retry while a new leader starts must not reorder the batches.
    all.put("max.in.flight.requests.per.connection", 1);
    return new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
  }

  void create(String topic, List<Integer> replicas, Map<String, String> configs) {
    get(
        admin
            .createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)).configs(configs)))
            .all());
    assertThat(producer.partitionsFor(topic)).hasSize(1);
  }

  static <T> T get(Future<T> result) {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw new AssertionError(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
    producer.close(Duration.ZERO);
    if (transactional != null) {
      transactional.close(Duration.ZERO);
    }
  }
}
