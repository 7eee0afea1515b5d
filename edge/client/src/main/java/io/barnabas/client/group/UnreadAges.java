package io.barnabas.client.group;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.client.consume.StartPosition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tells how old the oldest record is that a group has not read, which is its lag in time. It reads
 * that record of each partition, of which a few bytes do.
 *
 * <pre>{@code
 * var unread = Map.of(partition, new UnreadAges.Unread(42, 50));
 * Duration lag = new UnreadAges(cluster, InstantSource.system()).of(unread).get(partition);
 * }</pre>
 */
public final class UnreadAges {
  private static final ClientProperties FEW_BYTES =
      new ClientProperties(
          Map.of("max.partition.fetch.bytes", "65536", "auto.offset.reset", "earliest"));

  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final Cluster cluster;
  private final InstantSource clock;

  public UnreadAges(Cluster cluster, InstantSource clock) {
    this.cluster = cluster;
    this.clock = clock;
  }

  /**
   * What is left to read of a partition.
   *
   * @param next the offset that is read next
   * @param end behind the last record
   */
  public record Unread(long next, long end) {}

  /** The ages, of the partitions that have unread records. */
  public Map<TopicPartition, Duration> of(Map<TopicPartition, Unread> partitions) {
    Map<TopicPartition, StartPosition> open = new HashMap<>();
    Map<TopicPartition, Long> ends = new HashMap<>();
    partitions.forEach(
        (partition, unread) -> {
          if (unread.end() > unread.next()) {
            open.put(partition, new StartPosition.AtOffset(unread.next()));
            ends.put(partition, unread.end());
          }
        });
    Map<TopicPartition, Duration> ages = new HashMap<>();
    try (Consumer<ByteBuffer, ByteBuffer> consumer =
        Consumer.open(cluster, FEW_BYTES, Deserializer.buffers(), Deserializer.buffers())) {
      consumer.assign(open);
      Set<TopicPartition> left = new HashSet<>(open.keySet());
      while (!left.isEmpty()) {
        consumer.poll(PATIENCE).forEach(one -> ages.putIfAbsent(one.partition(), age(one)));
        left.removeIf(
            partition ->
                ages.containsKey(partition)
                    || consumer.position(partition) >= ends.getOrDefault(partition, 0L));
        consumer.assign(left);
      }
    }
    return ages;
  }

  private Duration age(ConsumerRecord<?, ?> record) {
    Duration age = Duration.ofMillis(clock.millis() - record.timestampMs());
    return age.isNegative() ? Duration.ZERO : age;
  }
}
