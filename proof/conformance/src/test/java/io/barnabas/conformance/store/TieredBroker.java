package io.barnabas.conformance.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.share.ShareClients;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A broker that offloads every sealed segment at once, and Kafka's clients for it. */
final class TieredBroker implements AutoCloseable {
  /** The first record's timestamp. Later records are one second apart. */
  static final long FIRST_MS = 1_700_000_000_000L;

  final BrokerProcess process;
  final String servers;
  final Admin admin;

  TieredBroker(BrokerSettings settings) throws IOException {
    process =
        BrokerProcess.start(
            settings
                .forGroups()
                .with("remote.log.manager.task.interval.ms", "100")
                .with("transaction.state.log.num.partitions", "1")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("group.share.min.heartbeat.interval.ms", "100")
                .with("group.share.heartbeat.interval.ms", "100"));
    servers = process.broker().bootstrapServers();
    admin = Admin.create(Map.of("bootstrap.servers", servers));
  }

  String create(int partitions, int segmentMb) {
    return Topics.create(
        process.broker(),
        "tiered",
        partitions,
        Map.of(
            "remote.storage.enable",
            "true",
            "retention.ms",
            "-1",
            "local.retention.bytes",
            "1",
            "segment.ms",
            "" + Long.MAX_VALUE,
            "segment.bytes",
            "" + (segmentMb << 20),
            "max.message.bytes",
            "8000000"));
  }

  KafkaProducer<String, String> producer(Map<String, Object> settings) {
    return new ShareClients(servers, "").producer(settings);
  }

  /**
   * Creates a topic with the values 0 to 17, of which 4 to 11 are aborted. Three records fill a
   * segment.
   */
  String createWithTransactions() throws Exception {
    String topic = create(1, 1);
    try (var producer = producer(Map.of("transactional.id", topic, "retry.backoff.ms", 10))) {
      producer.initTransactions();
      int value = 0;
      for (int end : List.of(4, 12, 18)) {
        producer.beginTransaction();
        for (; value < end; value++) {
          producer
              .send(
                  new ProducerRecord<>(
                      topic, 0, FIRST_MS + 1000L * value, "k".repeat(300_000), "" + value))
              .get();
        }
        if (end == 12) {
          producer.abortTransaction();
        } else {
          producer.commitTransaction();
        }
      }
    }
    awaitLocalStart(topic, 0, 17);
    return topic;
  }

  void set(String topic, String name, String value) throws Exception {
    admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
        .all()
        .get();
  }

  void awaitLocalStart(String topic, int partition, long offset) {
    Supplier<Long> start = () -> offset(topic, partition, OffsetSpec.earliestLocal()).offset();
    Eventually.holds(() -> start.get() >= offset, start);
  }

  ListOffsetsResultInfo offset(String topic, int partition, OffsetSpec spec) {
    TopicPartition name = new TopicPartition(topic, partition);
    return admin
        .listOffsets(Map.of(name, spec))
        .partitionResult(name)
        .toCompletionStage()
        .toCompletableFuture()
        .join();
  }

  /** Returns a consumer positioned at offset 0 of all the topics' partitions. */
  KafkaConsumer<String, String> consumer(Map<String, Object> more, String... topics) {
    Map<String, Object> settings = new HashMap<>(more);
    settings.put("bootstrap.servers", servers);
    settings.put("auto.offset.reset", "none");
    settings.putIfAbsent("fetch.max.wait.ms", 100);
    var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.assign(
        Stream.of(topics)
            .flatMap(it -> consumer.partitionsFor(it).stream())
            .map(it -> new TopicPartition(it.topic(), it.partition()))
            .toList());
    consumer.assignment().forEach(it -> consumer.seek(it, 0));
    return consumer;
  }

  /** Reads {@code count} values. Fails if a poll makes no progress for 40 seconds. */
  static List<String> values(KafkaConsumer<String, String> consumer, int count) {
    List<String> values = new ArrayList<>();
    while (values.size() < count) {
      var records = consumer.poll(Duration.ofSeconds(40));
      records.forEach(it -> values.add(it.value()));
      assertThat(records.nextOffsets()).as("after %d records", values.size()).isNotEmpty();
    }
    return values;
  }

  @Override
  public void close() throws IOException {
    admin.close(Duration.ZERO);
    process.kill();
    assertThat(process.stdout())
        .noneMatch(it -> it.contains("MemoryError") || it.contains(" ERROR "));
  }
}
