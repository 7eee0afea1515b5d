package io.barnabas.console.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.group.RecordTimes;
import io.barnabas.client.group.RecordTimes.Range;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.group.CommittedGroups.Group;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The inputs for computing lag: the end offsets of the consumed partitions, and the timestamp of
 * each group's oldest unread record. A timestamp is cached for as long as a group stays at that
 * offset.
 *
 * @param starts the log start offsets of the partitions in which a group lags
 */
record LogPositions(
    Map<TopicPartition, Long> starts,
    Map<TopicPartition, Long> ends,
    Map<TopicPartition, LogPositions.Log> logs,
    Map<LogPositions.Place, Long> timestamps) {
  static final LogPositions NONE = new LogPositions(Map.of(), Map.of(), Map.of(), Map.of());
  static final long UNKNOWN = -1;

  /**
   * Identifies a log. An offset refers to the same record only while the topic id and leader epoch
   * are unchanged.
   */
  record Log(Uuid topicId, int leaderEpoch) {}

  record Place(TopicPartition partition, long offset) {}

  /** Reads the current positions, reusing the timestamps that this instance has cached. */
  LogPositions update(Cluster cluster, Collection<Group> groups) {
    Set<TopicPartition> partitions = new HashSet<>();
    for (Group group : groups) {
      partitions.addAll(group.offsets().keySet());
      group.members().forEach(member -> partitions.addAll(member.assigned()));
    }
    if (partitions.isEmpty()) {
      return NONE;
    }
    ClusterView view =
        cluster.describeTopics(
            partitions.stream().map(TopicPartition::topic).distinct().toList(), false);
    Map<TopicPartition, Log> logsNow = logsOf(view);
    partitions.retainAll(logsNow.keySet());
    OffsetLookup lookup = new OffsetLookup(cluster);
    Map<TopicPartition, Long> endsNow = lookup.findAvailable(view, partitions, OffsetSpec.LATEST);
    Set<TopicPartition> lagging =
        unread(groups, Map.of(), endsNow).stream()
            .map(Range::partition)
            .collect(Collectors.toSet());
    LogPositions now =
        new LogPositions(
            lookup.findAvailable(view, lagging, OffsetSpec.EARLIEST),
            endsNow,
            logsNow,
            new HashMap<>());
    List<Range> missing = new ArrayList<>();
    for (Range range : unread(groups, now.starts, now.ends)) {
      Place place = new Place(range.partition(), range.from());
      Long known = timestamps.get(place);
      if (known != null && holdsIn(now, range.partition(), known)) {
        now.timestamps.put(place, known);
      } else {
        missing.add(range);
      }
    }
    new RecordTimes(cluster, view).of(missing).forEach(now::add);
    return now;
  }

  /** Skips partitions without a leader, so that the read does not wait for them. */
  private static Map<TopicPartition, Log> logsOf(ClusterView view) {
    Map<TopicPartition, Log> logs = new HashMap<>();
    for (TopicView topic : view.allTopics()) {
      for (PartitionView it : topic.partitions()) {
        if (it.hasLeader()) {
          logs.put(
              new TopicPartition(topic.name(), it.index()), new Log(topic.id(), it.leaderEpoch()));
        }
      }
    }
    return logs;
  }

  private static Set<Range> unread(
      Collection<Group> groups, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
    Set<Range> ranges = new HashSet<>();
    for (Group group : groups) {
      group
          .offsets()
          .forEach(
              (partition, committed) -> {
                long from = Math.max(committed, starts.getOrDefault(partition, 0L));
                long end = ends.getOrDefault(partition, UNKNOWN);
                if (from < end) {
                  ranges.add(new Range(partition, from, end));
                }
              });
    }
    return ranges;
  }

  private boolean holdsIn(LogPositions now, TopicPartition partition, long timestampMs) {
    long growth = now.end(partition) - end(partition);
    return Objects.equals(logs.get(partition), now.logs.get(partition))
        && (timestampMs == RecordBatch.NO_TIMESTAMP ? growth == 0 : growth >= 0);
  }

  /**
   * If the record is temporarily unavailable, marks the partition's lag as unknown. An age of 0
   * would wrongly resolve an alert.
   */
  private void add(Range range, Outcome<Long> outcome) {
    if (outcome instanceof Outcome.Failed<Long>(ClientException failure)
        && (failure.isRetriable()
            || ServerErrorException.isAmong(failure, ErrorCode.OFFSET_OUT_OF_RANGE))) {
      ends.remove(range.partition());
    } else {
      timestamps.put(new Place(range.partition(), range.from()), outcome.orThrow());
    }
  }

  long end(TopicPartition partition) {
    return ends.getOrDefault(partition, UNKNOWN);
  }

  /** The age of the first record at or after the committed offset; 0 if there is none. */
  long ageMs(TopicPartition partition, long committed, long nowMs) {
    Place oldest = new Place(partition, Math.max(committed, starts.getOrDefault(partition, 0L)));
    long timestampMs = timestamps.getOrDefault(oldest, RecordBatch.NO_TIMESTAMP);
    return timestampMs == RecordBatch.NO_TIMESTAMP ? 0 : Math.max(0, nowMs - timestampMs);
  }
}
