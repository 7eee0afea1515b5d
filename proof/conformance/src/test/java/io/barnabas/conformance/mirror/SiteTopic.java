package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/** A topic on one cluster, as Kafka's Java client sees it. */
record SiteTopic(Site site, String name) {
  /** The fields of a record that mirroring preserves. */
  record Entry(
      int partition,
      long offset,
      String timestamp,
      @Nullable String key,
      @Nullable String value,
      List<Header> headers) {
    static Entry of(ConsumerRecord<String, String> it) {
      return new Entry(
          it.partition(),
          it.offset(),
          it.timestamp() < 0 ? "none" : it.timestampType() + " " + it.timestamp(),
          it.key(),
          it.value(),
          List.of(it.headers().toArray()));
    }
  }

  TopicPartition first() {
    return new TopicPartition(name, 0);
  }

  void write(String... values) throws Exception {
    try (var producer = site.producer(Map.of())) {
      write(producer, values);
    }
  }

  /** Writes a batch for each value to partition 0. */
  void write(KafkaProducer<String, String> producer, String... values) throws Exception {
    for (String value : values) {
      producer.send(new ProducerRecord<>(name, 0, value, value)).get();
    }
  }

  /** The committed records, by partition and offset. */
  List<Entry> read() throws Exception {
    return read("read_committed");
  }

  List<Entry> read(String isolation) throws Exception {
    List<TopicPartition> partitions =
        site
            .admin()
            .describeTopics(List.of(name))
            .allTopicNames()
            .get()
            .get(name)
            .partitions()
            .stream()
            .map(it -> new TopicPartition(name, it.partition()))
            .toList();
    try (var consumer = site.consumer(Map.of("isolation.level", isolation))) {
      consumer.assign(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<Entry> entries = new ArrayList<>();
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(it -> entries.add(Entry.of(it)));
            return partitions.stream().allMatch(it -> consumer.position(it) >= ends.get(it));
          },
          () -> entries.size() + " records before " + ends);
      entries.sort(Comparator.comparingInt(Entry::partition));
      return entries;
    }
  }

  List<String> values() throws Exception {
    return read().stream().map(Entry::value).toList();
  }

  /**
   * Waits until the other cluster has the same records, including aborted records. Returns the
   * topic on that cluster.
   */
  SiteTopic awaitCopy(Site other) {
    SiteTopic copy = other.topic(name);
    for (String isolation : List.of("read_uncommitted", "read_committed")) {
      other.await(
          () -> assertThat(copy.read(isolation)).as(name).isNotEmpty().isEqualTo(read(isolation)));
    }
    return copy;
  }

  /** Fetches the raw batches of partition 0. Needs a single-broker cluster. */
  List<RecordBatch> batches() throws IOException {
    try (Wire wire = Wire.to(site.broker())) {
      List<RecordBatch> batches = new ArrayList<>();
      for (long offset = 0; ; offset = batches.getLast().nextOffset()) {
        ByteBuffer fetched = Requests.records(Requests.fetched(wire, 10, name, offset));
        if (!fetched.hasRemaining()) {
          return batches;
        }
        MemoryRecords.readableRecords(fetched.slice()).batches().forEach(batches::add);
      }
    }
  }

  long logStartOffset() {
    try (var consumer = site.consumer(Map.of())) {
      return consumer.beginningOffsets(List.of(first())).get(first());
    }
  }

  void deleteBefore(long offset) throws Exception {
    site.admin().deleteRecords(Map.of(first(), RecordsToDelete.beforeOffset(offset))).all().get();
  }

  /** Joins the group, reads {@code count} records, commits and leaves. */
  List<String> consume(String group, int count) {
    try (var consumer = site.consumer(Map.of("group.id", group, "max.poll.records", 1))) {
      consumer.subscribe(List.of(name));
      List<String> values = new ArrayList<>();
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(it -> values.add(it.value()));
            return values.size() == count;
          },
          () -> values);
      consumer.commitSync();
      return values;
    }
  }

  void awaitCommitted(String group, long offset) {
    site.await(
        () ->
            assertThat(
                    site.admin()
                        .listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .get(first())
                        .offset())
                .isEqualTo(offset));
  }
}
