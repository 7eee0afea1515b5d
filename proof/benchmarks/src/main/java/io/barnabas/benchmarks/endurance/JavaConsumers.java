package io.barnabas.benchmarks.endurance;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Sessions of Kafka's consumer. */
record JavaConsumers(Deployment cluster, Workers workers) {
  static final Duration POLL = Duration.ofSeconds(1);

  KafkaConsumer<String, String> open(Map<String, String> overrides) {
    Map<String, Object> configs = cluster.client(overrides);
    configs.put("enable.auto.commit", "false");
    configs.put("isolation.level", "read_committed");
    return new KafkaConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
  }

  static List<TopicPartition> partitionsOf(String topic) {
    return IntStream.range(0, Ledger.PARTITIONS)
        .mapToObj(it -> new TopicPartition(topic, it))
        .toList();
  }

  void inGroup(Ledger ledger, String protocol) throws Exception {
    try (var consumer = open(Map.of("group.id", ledger.topic(), "group.protocol", protocol))) {
      consumer.subscribe(List.of(ledger.topic()));
      workers.session(
          () -> {
            var records = consumer.poll(POLL);
            records.forEach(it -> ledger.read(it.partition(), it.offset(), it.value()));
            consumer.commitSync(records.nextOffsets());
            records.forEach(it -> ledger.committed(it.partition(), it.offset()));
          });
    }
  }

  /**
   * Reads a tiered topic up to an offset.
   *
   * @param next the offset to read next in each partition, which this method advances
   */
  void upTo(OffsetSpec end, Ledger ledger, long[] next) throws Exception {
    try (var consumer = open(Map.of())) {
      for (TopicPartition partition : partitionsOf(ledger.topic())) {
        int index = partition.partition();
        long endOffset =
            cluster
                .admin()
                .listOffsets(Map.of(partition, end))
                .partitionResult(partition)
                .get()
                .offset();
        consumer.assign(List.of(partition));
        consumer.seek(partition, next[index]);
        while (consumer.position(partition) < endOffset) {
          for (var record : consumer.poll(POLL)) {
            if (record.offset() < endOffset) {
              ledger.read(index, record.offset(), record.value());
              next[index] = record.offset() + 1;
            }
          }
        }
      }
    }
  }
}
