package io.barnabas.benchmarks.client;

import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.Certificates;
import io.barnabas.benchmarks.server.Contestant;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Creates Kafka clients for a broker, with default configs except for these settings. */
public record Endpoint(Map<String, Object> settings) {
  public static Endpoint of(BrokerProcess broker) {
    return new Endpoint(Map.of("bootstrap.servers", "localhost:" + broker.address().getPort()));
  }

  public static Endpoint encrypted(BrokerProcess broker) {
    return new Endpoint(
        Map.of(
            "bootstrap.servers",
            "localhost:" + Contestant.tlsPort(broker.address().getPort()),
            "security.protocol",
            "SSL",
            "ssl.truststore.type",
            "PEM",
            "ssl.truststore.location",
            Certificates.authorityIn(broker.folder()).toString()));
  }

  public KafkaProducer<byte[], byte[]> producer(Map<String, String> more) {
    return new KafkaProducer<>(with(more), new ByteArraySerializer(), new ByteArraySerializer());
  }

  KafkaConsumer<byte[], byte[]> consumer(Map<String, String> more) {
    return new KafkaConsumer<>(
        with(more), new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  /** Creates the topic and waits until every partition leader serves requests. */
  public void create(NewTopic topic) {
    var ends =
        partitions(topic).stream().collect(Collectors.toMap(it -> it, _ -> OffsetSpec.latest()));
    try (Admin admin = Admin.create(settings)) {
      join(admin.createTopics(List.of(topic)).all());
      Patience.await(
          "the leaders of " + topic.name(), () -> succeeds(admin.listOffsets(ends).all()));
    }
  }

  public void configure(String topic, String name, String value) {
    var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    try (Admin admin = Admin.create(settings)) {
      join(
          admin
              .incrementalAlterConfigs(
                  Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
              .all());
    }
  }

  /** Reads the topic, and throws unless it has exactly the expected number of committed records. */
  public void requireRecords(NewTopic topic, long expected) {
    try (var consumer =
        consumer(
            Map.of(
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                "100000"))) {
      consumer.assign(partitions(topic));
      AtomicLong count = new AtomicLong();
      Patience.await(
          "%d records of %s".formatted(expected, topic.name()),
          () -> count.addAndGet(consumer.poll(Duration.ofMillis(100)).count()) >= expected);
      if (count.get() + consumer.poll(Duration.ofMillis(500)).count() > expected) {
        throw new IllegalStateException(
            "%s has more than %d records".formatted(topic.name(), expected));
      }
    }
  }

  private static List<TopicPartition> partitions(NewTopic topic) {
    return IntStream.range(0, topic.numPartitions())
        .mapToObj(it -> new TopicPartition(topic.name(), it))
        .toList();
  }

  private static void join(KafkaFuture<Void> call) {
    call.toCompletionStage().toCompletableFuture().join();
  }

  private static boolean succeeds(KafkaFuture<?> call) {
    return call.toCompletionStage()
        .handle((_, failure) -> failure == null)
        .toCompletableFuture()
        .join();
  }

  private Map<String, Object> with(Map<String, String> more) {
    Map<String, Object> all = new HashMap<>(settings);
    all.putAll(more);
    return all;
  }
}
