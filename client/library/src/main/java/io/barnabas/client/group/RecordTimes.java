package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.cluster.PendingRecords;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Finds the timestamp of the first record in each offset range. Fetches many partitions per
 * request, with just enough bytes for one batch each.
 *
 * <p>Internal: applications have no use for it.
 */
public final class RecordTimes {
  private static final int FIRST_PARTITION_BYTES = 4 << 10;
  private static final int RESPONSE_BYTES = 1 << 20;
  private static final int GROWTH = 4;

  /** From version 13 on a response names its topics by id only. */
  private final Map<Uuid, String> topicNames = new HashMap<>();

  private final Cluster cluster;
  private final ClusterView view;

  /**
   * @param view must contain the topics that will be queried
   */
  public RecordTimes(Cluster cluster, ClusterView view) {
    this.cluster = cluster;
    this.view = view;
    view.allTopics().forEach(topic -> topicNames.put(topic.id(), topic.name()));
  }

  /**
   * A range of offsets within the log, from {@code from} (inclusive) to {@code end} (exclusive).
   */
  public record Range(TopicPartition partition, long from, long end) {}

  /**
   * Returns each range's first timestamp, or {@link RecordBatch#NO_TIMESTAMP} if the range has only
   * transaction markers.
   */
  public Map<Range, Outcome<Long>> of(Collection<Range> ranges) {
    Map<Range, Outcome<Long>> found = new HashMap<>();
    Map<TopicPartition, Cursor> open = new TreeMap<>();
    for (Range range : ranges.stream().sorted(Comparator.comparingLong(Range::from)).toList()) {
      open.computeIfAbsent(range.partition(), ignored -> new Cursor(found)).ranges.add(range);
    }
    while (!open.isEmpty()) {
      Map<TopicPartition, Cursor> asked = asManyAsFit(open);
      cluster
          .askLeaders(
              view,
              asked.keySet(),
              new Leaders.Question<>(
                  topics -> request(topics, asked), FetchResponse.class, this::outcomes))
          .forEach(
              (partition, outcome) -> Objects.requireNonNull(asked.get(partition)).take(outcome));
      asked.forEach(
          (partition, cursor) -> {
            if (cursor.ranges.isEmpty()) {
              open.remove(partition);
            }
          });
    }
    return found;
  }

  private static Map<TopicPartition, Cursor> asManyAsFit(Map<TopicPartition, Cursor> open) {
    Map<TopicPartition, Cursor> asked = new HashMap<>();
    long bytes = 0;
    for (Map.Entry<TopicPartition, Cursor> next : open.entrySet()) {
      bytes += next.getValue().maxBytes;
      if (bytes > RESPONSE_BYTES) {
        break;
      }
      asked.put(next.getKey(), next.getValue());
    }
    return asked;
  }

  private Message request(
      Map<String, List<TopicPartition>> topics, Map<TopicPartition, Cursor> cursors) {
    List<FetchTopic> wanted = new ArrayList<>();
    topics.forEach(
        (name, partitions) ->
            wanted.add(
                new FetchTopic()
                    .topic(name)
                    .topicId(view.existing(name).id())
                    .partitions(
                        partitions.stream()
                            .map(it -> Objects.requireNonNull(cursors.get(it)).next())
                            .toList())));
    return new FetchRequest().maxBytes(RESPONSE_BYTES).topics(wanted);
  }

  private Map<TopicPartition, Outcome<PartitionData>> outcomes(FetchResponse response) {
    if (response.responses().isEmpty()) {
      // A fetch that a quota throttles comes back without its partitions.
      ServerErrorException.check(response.errorCode(), null);
      throw ServerErrorException.of(ErrorCode.THROTTLING_QUOTA_EXCEEDED.code(), null);
    }
    Map<TopicPartition, Outcome<PartitionData>> outcomes = new HashMap<>();
    for (var topic : response.responses()) {
      String name =
          topic.topic().isEmpty() ? topicNames.getOrDefault(topic.topicId(), "") : topic.topic();
      for (PartitionData data : topic.partitions()) {
        outcomes.put(
            new TopicPartition(name, data.partitionIndex()),
            Outcome.of(data.errorCode(), () -> data));
      }
    }
    return outcomes;
  }

  /** Scans the ranges of one partition in offset order. */
  private static final class Cursor {
    private final Deque<Range> ranges = new ArrayDeque<>();
    private final Map<Range, Outcome<Long>> found;
    private long readTo;
    private int maxBytes = FIRST_PARTITION_BYTES;

    Cursor(Map<Range, Outcome<Long>> found) {
      this.found = found;
    }

    FetchPartition next() {
      return new FetchPartition()
          .partition(ranges.getFirst().partition().partition())
          .fetchOffset(offset())
          .partitionMaxBytes(maxBytes);
    }

    private long offset() {
      return Math.max(readTo, ranges.getFirst().from());
    }

    void take(Outcome<PartitionData> outcome) {
      try {
        read(outcome.orThrow());
      } catch (ClientException e) {
        fail(e);
      } catch (InvalidBatchException e) {
        fail(
            new ClientException(
                ranges.getFirst().partition() + " is corrupt: " + e.getMessage(), e));
      }
    }

    private void fail(ClientException failure) {
      ranges.forEach(range -> found.put(range, new Outcome.Failed<>(failure)));
      ranges.clear();
    }

    private void read(PartitionData data) {
      long offset = offset();
      Outbound records = data.records();
      if (records != null) {
        RecordBatches.withPartialTail(records.bytes()).forEach(this::read);
      }
      if (readTo > offset) {
        return;
      }
      if (offset >= data.highWatermark()) {
        found.put(ranges.remove(), new Outcome.Answered<>(RecordBatch.NO_TIMESTAMP));
      } else if (maxBytes == RESPONSE_BYTES) {
        // At the maximum size this partition was alone in the request, so the broker would have
        // returned a batch of any size.
        throw PendingRecords.failure(ranges.getFirst().partition(), offset);
      } else {
        maxBytes *= GROWTH;
      }
    }

    private void read(RecordBatch batch) {
      if (!batch.isControl()
          && !ranges.isEmpty()
          && ranges.getFirst().from() < batch.nextOffset()) {
        try (RecordScanner record = LegacyMessages.scanAnyFormat(batch, Long.MAX_VALUE)) {
          while (!ranges.isEmpty() && record.next()) {
            while (!ranges.isEmpty() && ranges.getFirst().from() <= record.offset()) {
              found.put(ranges.remove(), new Outcome.Answered<>(record.timestampMs()));
            }
          }
        }
      }
      readTo = Math.max(readTo, batch.nextOffset());
      while (!ranges.isEmpty() && ranges.getFirst().end() <= readTo) {
        found.put(ranges.remove(), new Outcome.Answered<>(RecordBatch.NO_TIMESTAMP));
      }
    }
  }
}
