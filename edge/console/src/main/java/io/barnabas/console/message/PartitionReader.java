package io.barnabas.console.message;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.StartPosition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reads ranges of partitions, a piece at a time, so that little is in memory. */
final class PartitionReader {
  private static final ClientProperties PIECES =
      new ClientProperties(
          Map.of(
              "max.partition.fetch.bytes", "1048576",
              "max.poll.records", "10000",
              "allow.auto.create.topics", "false",
              "auto.offset.reset", "earliest"));

  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final Cluster cluster;

  private final ClientProperties settings;

  PartitionReader(Cluster cluster) {
    this(cluster, PIECES);
  }

  private PartitionReader(Cluster cluster, ClientProperties settings) {
    this.cluster = cluster;
    this.settings = settings;
  }

  /** Leaves out aborted and open transactions. */
  static PartitionReader ofCommitted(Cluster cluster) {
    return new PartitionReader(
        cluster, PIECES.overriddenBy(Map.of("isolation.level", "read_committed")));
  }

  /**
   * Reads from an offset on, and before another one.
   *
   * @param visitor told of each record in order; false ends the reading
   */
  void read(
      TopicPartition partition,
      long from,
      long to,
      Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> visitor) {
    try (Consumer<ByteBuffer, ByteBuffer> consumer =
        Consumer.open(cluster, settings, Deserializer.buffers(), Deserializer.buffers())) {
      consumer.assign(Map.of(partition, new StartPosition.AtOffset(from)));
      long position = from;
      while (position < to) {
        List<ConsumerRecord<ByteBuffer, ByteBuffer>> records = consumer.poll(PATIENCE);
        for (ConsumerRecord<ByteBuffer, ByteBuffer> record : records) {
          if (record.offset() >= to || !visitor.test(record)) {
            return;
          }
        }
        long next = consumer.position(partition);
        if (next <= position && records.isEmpty()) {
          return; // what should be there has been deleted, or is of an open transaction
        }
        position = next;
      }
    }
  }
}
