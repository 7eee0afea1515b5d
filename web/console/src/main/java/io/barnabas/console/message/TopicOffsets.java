package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.console.web.Request;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * The readable offset range of each partition of a topic, and the partitions that are unavailable.
 */
final class TopicOffsets {
  private final OffsetLookup lookup;
  private final SortedSet<TopicPartition> available = new TreeSet<>();
  private final SortedMap<Integer, String> unavailable = new TreeMap<>();
  private final Map<TopicPartition, Long> starts;
  private final Map<TopicPartition, Long> ends;
  private final Map<TopicPartition, Long> highWatermarks;

  TopicOffsets(Cluster cluster, String topic, IntPredicate wanted, Isolation isolation) {
    lookup = new OffsetLookup(cluster);
    for (PartitionView partition : cluster.topic(topic).partitions()) {
      if (wanted.test(partition.index()) && partition.hasLeader()) {
        available.add(new TopicPartition(topic, partition.index()));
      } else if (wanted.test(partition.index())) {
        unavailable.put(partition.index(), "it has no leader");
      }
    }
    starts = find(OffsetSpec.EARLIEST, false);
    // Read the high watermarks first, so that an end offset is lower only if a transaction is open.
    highWatermarks = find(OffsetSpec.LATEST, false);
    ends = isolation == Isolation.READ_COMMITTED ? find(OffsetSpec.LATEST, true) : highWatermarks;
  }

  /**
   * Selects the partition in the request's {@code partition} parameter, or all partitions if it is
   * absent.
   *
   * @throws ClientException if the topic has no such partition
   */
  static IntPredicate chosen(Cluster cluster, Request request) {
    int only = Math.clamp(request.number("partition", -1), -1, Integer.MAX_VALUE);
    if (only < 0) {
      return _ -> true;
    }
    int index = cluster.topic(request.name("topic")).partition(only).index();
    return partition -> partition == index;
  }

  private Map<TopicPartition, Long> find(OffsetSpec spec, boolean readCommitted) {
    Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
    available.forEach(partition -> wanted.put(partition, spec));
    Map<TopicPartition, Long> found = new HashMap<>();
    lookup
        .findEach(wanted, readCommitted)
        .forEach(
            (partition, outcome) -> {
              switch (outcome) {
                case Outcome.Answered<ListedOffset>(ListedOffset at) ->
                    found.put(partition, at.offset());
                case Outcome.Failed<ListedOffset>(ClientException failure) ->
                    fail(partition, failure);
              }
            });
    return found;
  }

  /** Advances each start offset to the first record at or after the timestamp. */
  void skipTo(long timeMs) {
    find(OffsetSpec.ofTime(timeMs), false)
        .forEach(
            (partition, offset) -> starts.put(partition, offset < 0 ? end(partition) : offset));
  }

  void fail(TopicPartition partition, ClientException failure) {
    available.remove(partition);
    unavailable.put(partition.partition(), String.valueOf(failure.getMessage()));
  }

  List<TopicPartition> available() {
    return List.copyOf(available);
  }

  /** Why each unavailable partition can't be read. */
  SortedMap<Integer, String> unavailable() {
    return unavailable;
  }

  /** Throws {@link ClientException} unless every partition can be read. */
  void requireAll() {
    if (!unavailable.isEmpty()) {
      throw new ClientException(
          "the result is incomplete, %s unavailable: %s"
              .formatted(
                  unavailable.size() == 1
                      ? "partition " + unavailable.firstKey() + " is"
                      : "partitions " + unavailable.keySet() + " are",
                  unavailable.firstEntry().getValue()));
    }
  }

  long start(TopicPartition partition) {
    return starts.getOrDefault(partition, 0L);
  }

  long end(TopicPartition partition) {
    return ends.getOrDefault(partition, 0L);
  }

  /** The total number of offsets between the last stable offsets and the high watermarks. */
  long unstable() {
    return available.stream()
        .mapToLong(it -> Math.max(0, highWatermarks.getOrDefault(it, 0L) - end(it)))
        .sum();
  }
}
