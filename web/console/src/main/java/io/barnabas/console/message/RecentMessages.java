package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.metadata.TopicView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Samples a topic's messages. */
public record RecentMessages(Cluster cluster, String topic) {
  private static final int OFFSETS = 10;

  /** Tests the last offsets of the longest partition. False for an empty or missing topic. */
  boolean anyMatch(Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> test) {
    TopicView view = cluster.describeTopics(List.of(topic), false).topic(topic);
    if (view == null || view.partitions().isEmpty()) {
      return false;
    }
    var offsets = new TopicOffsets(cluster, topic, _ -> true, Isolation.READ_UNCOMMITTED);
    return offsets.available().stream()
        .max(Comparator.comparingLong(it -> offsets.end(it) - offsets.start(it)))
        .filter(it -> anyMatch(it, offsets.start(it), offsets.end(it), test))
        .isPresent();
  }

  private boolean anyMatch(
      TopicPartition partition,
      long start,
      long end,
      Predicate<ConsumerRecord<ByteBuffer, ByteBuffer>> test) {
    List<Long> found = new ArrayList<>();
    new PartitionReader(cluster, Isolation.READ_UNCOMMITTED)
        .read(
            partition,
            Math.max(start, end - OFFSETS),
            end,
            (record, _) -> !(test.test(record) && found.add(record.offset())),
            _ -> true);
    return !found.isEmpty();
  }

  /** Whether a range of offsets holds anything but transaction markers and aborted messages. */
  public boolean hasCommitted(int partition, long from, long to) {
    AtomicBoolean found = new AtomicBoolean();
    new PartitionReader(cluster, Isolation.READ_COMMITTED)
        .read(
            new TopicPartition(topic, partition),
            from,
            to,
            (_, _) -> found.getAndSet(true),
            _ -> found.getAndSet(true));
    return found.get();
  }
}
