package io.barnabas.client.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.TopicPartition;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;

/** The same input gives the same partitions and the same batches as kafka-clients. */
class SameAsKafkaTest {
  private static final int BATCH_BYTES = 1_000;

  @Property(tries = 500)
  void a_key_goes_to_the_same_partition(Draw draw) {
    byte[] key = draw.bytes(0, 40);
    for (int partitions : new int[] {1, 6, 50}) {
      assertThat(Partitioner.byKey().partition(new ProducerRecord<>("t", "v"), key, partitions))
          .isEqualTo(BuiltInPartitioner.partitionForKey(key, partitions));
    }
  }

  @Property(tries = 100)
  void records_are_cut_into_the_same_batches(long seed) {
    List<SerializedRecord> records = records(new Random(seed));
    assertThat(ours(records)).isEqualTo(kafkas(records));
  }

  private static List<SerializedRecord> records(Random random) {
    List<SerializedRecord> records = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      List<RecordHeader> headers =
          random.nextInt(5) > 0 ? List.of() : List.of(new RecordHeader("hé", bytes(random, 9)));
      records.add(
          new SerializedRecord(
              1_000_000 + random.nextInt(20_000),
              random.nextBoolean() ? null : bytes(random, 20),
              random.nextInt(10) == 0 ? null : bytes(random, random.nextInt(20) == 0 ? 3_000 : 200),
              headers));
    }
    return records;
  }

  private static ByteBuffer bytes(Random random, int limit) {
    byte[] bytes = new byte[random.nextInt(limit)];
    random.nextBytes(bytes);
    return ByteBuffer.wrap(bytes);
  }

  private static List<ByteBuffer> ours(List<SerializedRecord> records) {
    List<Batch> batches = new ArrayList<>();
    for (SerializedRecord record : records) {
      if (batches.isEmpty() || add(batches.getLast(), record) == null) {
        int limit = Math.max(BATCH_BYTES, record.maxBytes());
        batches.add(new Batch(new TopicPartition("t", 0), new RecordBatchBuilder(), limit, 1, 0));
        assertThat(add(batches.getLast(), record)).isNotNull();
      }
    }
    batches.forEach(Batch::seal);
    return batches.stream().map(Batch::bytes).toList();
  }

  private static Sent add(Batch batch, SerializedRecord record) {
    return batch.isFull()
        ? null
        : batch.add(record.timestampMs(), record.key(), record.value(), record.headers());
  }

  /** As {@code RecordAccumulator} and {@code ProducerBatch} do it. */
  private static List<ByteBuffer> kafkas(List<SerializedRecord> records) {
    List<MemoryRecordsBuilder> batches = new ArrayList<>();
    for (SerializedRecord record : records) {
      Header[] headers =
          record.headers().stream()
              .map(
                  one ->
                      new org.apache.kafka.common.header.internals.RecordHeader(
                          one.key(), one.value().array()))
              .toArray(Header[]::new);
      if (batches.isEmpty()
          || !batches
              .getLast()
              .hasRoomFor(record.timestampMs(), record.key(), record.value(), headers)) {
        int limit = Math.max(BATCH_BYTES, record.maxBytes());
        batches.add(
            MemoryRecords.builder(
                ByteBuffer.allocate(limit), Compression.NONE, TimestampType.CREATE_TIME, 0));
      }
      batches.getLast().append(record.timestampMs(), record.key(), record.value(), headers);
    }
    return batches.stream().map(batch -> batch.build().buffer()).toList();
  }
}
