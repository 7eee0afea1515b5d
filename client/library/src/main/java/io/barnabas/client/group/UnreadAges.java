package io.barnabas.client.group;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.record.RecordBatch;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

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
    if (partitions.isEmpty()) {
      return new HashMap<>();
    }
    ClusterView view =
        cluster.describeTopics(
            partitions.keySet().stream().map(TopicPartition::topic).distinct().toList(), false);
    Map<TopicPartition, Long> starts =
        new OffsetLookup(cluster).findAvailable(view, partitions.keySet(), OffsetSpec.EARLIEST);
    List<RecordTimes.Range> ranges = new ArrayList<>();
    partitions.forEach(
        (partition, unread) -> {
          long from = Math.max(unread.next(), starts.getOrDefault(partition, 0L));
          if (from < unread.end()) {
            ranges.add(new RecordTimes.Range(partition, from, unread.end()));
          }
        });
    Map<TopicPartition, Duration> ages = new HashMap<>();
    new RecordTimes(cluster, view)
        .of(ranges)
        .forEach(
            (range, outcome) -> {
              long timestampMs = outcome.orThrow();
              if (timestampMs != RecordBatch.NO_TIMESTAMP) {
                ages.put(
                    range.partition(),
                    Duration.ofMillis(Math.max(0, clock.millis() - timestampMs)));
              }
            });
    return ages;
  }
}
