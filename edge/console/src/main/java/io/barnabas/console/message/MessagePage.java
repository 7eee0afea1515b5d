package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.console.schema.ValueDecoder;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Some messages of a topic.
 *
 * @param next where reading goes on, by partition; partitions that are read to their end are left
 *     out
 */
public record MessagePage(List<Message> messages, Map<Integer, Long> next) {
  private static final int DEFAULT_ROWS = 50;
  private static final int MAX_ROWS = 500;

  private static final Comparator<Message> BY_TIME = Comparator.comparingLong(Message::time);

  /**
   * Reads what is asked for: the newest messages, newest first; or from an offset or a time on,
   * oldest first.
   */
  public static MessagePage of(Cluster cluster, Request request, @Nullable ValueDecoder decoder) {
    Reading reading = new Reading(cluster, request.name("topic"), request, decoder);
    return switch (request.text("from")) {
      case "", "newest" -> reading.newest();
      case "oldest" -> reading.onwards(_ -> 0L);
      case "offset" -> {
        long offset = request.number("at", 0);
        yield reading.onwards(_ -> offset);
      }
      case "time" -> reading.fromTime(request.number("at", 0));
      default ->
          throw new BadRequestException("messages can't be read from " + request.text("from"));
    };
  }

  /** Where reading begins in a partition. */
  private interface Start {
    long in(TopicPartition partition);
  }

  /** One request at work. */
  private static final class Reading {
    private final PartitionReader reader;
    private final OffsetLookup lookup;
    private final List<TopicPartition> partitions;
    private final Map<Integer, Long> given;
    private final int rows;
    private final @Nullable ValueDecoder decoder;

    Reading(Cluster cluster, String topic, Request request, @Nullable ValueDecoder decoder) {
      this.decoder = decoder;
      long only = request.number("partition", -1);
      this.reader = new PartitionReader(cluster);
      this.lookup = new OffsetLookup(cluster);
      this.given = positions(request.text("next"));
      this.partitions =
          cluster.topic(topic).partitions().stream()
              .filter(partition -> only < 0 || partition.index() == only)
              .filter(partition -> given.isEmpty() || given.containsKey(partition.index()))
              .map(partition -> new TopicPartition(topic, partition.index()))
              .toList();
      this.rows = Math.clamp(request.number("rows", DEFAULT_ROWS), 1, MAX_ROWS);
    }

    private Map<TopicPartition, Long> offsets(OffsetSpec specification) {
      Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
      partitions.forEach(partition -> wanted.put(partition, specification));
      Map<TopicPartition, Long> offsets = new HashMap<>();
      Map<TopicPartition, ListedOffset> found = lookup.find(wanted, false);
      found.forEach((partition, offset) -> offsets.put(partition, offset.offset()));
      return offsets;
    }

    /** The newest of all partitions are among the newest of each. */
    MessagePage newest() {
      Map<TopicPartition, Long> starts = offsets(OffsetSpec.EARLIEST);
      Map<TopicPartition, Long> ends = offsets(OffsetSpec.LATEST);
      Map<Integer, Long> next = new TreeMap<>();
      Deque<Message> found = new ArrayDeque<>();
      ends.forEach(
          (partition, end) -> {
            long before = Math.min(end, given.getOrDefault(partition.partition(), end));
            long start = starts.getOrDefault(partition, 0L);
            next.put(partition.partition(), before);
            merge(found, last(partition, start, before), BY_TIME.reversed());
          });
      List<Message> newest = List.copyOf(found);
      newest.forEach(message -> next.merge(message.partition(), message.offset(), Math::min));
      ends.keySet()
          .forEach(
              partition -> {
                long start = starts.getOrDefault(partition, 0L);
                next.computeIfPresent(
                    partition.partition(), (_, before) -> before <= start ? null : before);
              });
      return new MessagePage(newest, next);
    }

    /**
     * Adds a partition to those found, and keeps a page of them. Each partition stays in its own
     * order, so that reading can go on behind the last one taken of it.
     */
    private void merge(Deque<Message> found, Deque<Message> part, Comparator<Message> order) {
      Deque<Message> before = new ArrayDeque<>(found);
      found.clear();
      while (found.size() < rows && !(before.isEmpty() && part.isEmpty())) {
        boolean isPartFirst =
            before.isEmpty()
                || (!part.isEmpty() && order.compare(part.getFirst(), before.getFirst()) < 0);
        found.add((isPartFirst ? part : before).removeFirst());
      }
    }

    /** Where records were compacted away, more offsets are needed for as many messages. */
    private Deque<Message> last(TopicPartition partition, long start, long before) {
      Deque<Message> messages = new ArrayDeque<>();
      long to = before;
      long span = rows;
      while (to > start && messages.size() < rows) {
        long from = Math.max(start, to - span);
        Deque<Message> part = new ArrayDeque<>();
        reader.preview(
            partition,
            from,
            to,
            decoder,
            message -> {
              part.addFirst(message);
              if (messages.size() + part.size() > rows) {
                part.removeLast();
              }
              return true;
            });
        messages.addAll(part);
        to = from;
        span *= 8;
      }
      return messages;
    }

    MessagePage fromTime(long time) {
      Map<TopicPartition, Long> ends = offsets(OffsetSpec.LATEST);
      Map<TopicPartition, Long> found = offsets(OffsetSpec.ofTime(time));
      return onwards(
          partition -> {
            long offset = found.getOrDefault(partition, -1L);
            return offset >= 0 ? offset : ends.getOrDefault(partition, 0L);
          });
    }

    MessagePage onwards(Start start) {
      Map<TopicPartition, Long> starts = offsets(OffsetSpec.EARLIEST);
      Map<TopicPartition, Long> ends = offsets(OffsetSpec.LATEST);
      Map<Integer, Long> next = new TreeMap<>();
      Deque<Message> found = new ArrayDeque<>();
      for (TopicPartition partition : partitions) {
        Long known = given.get(partition.partition());
        long from = known == null ? start.in(partition) : known;
        from = Math.max(from, starts.getOrDefault(partition, 0L));
        next.put(partition.partition(), from);
        Deque<Message> part = new ArrayDeque<>();
        reader.preview(
            partition,
            from,
            ends.getOrDefault(partition, 0L),
            decoder,
            message -> part.add(message) && part.size() < rows);
        merge(found, part, BY_TIME);
      }
      List<Message> oldest = List.copyOf(found);
      oldest.forEach(message -> next.merge(message.partition(), message.offset() + 1, Math::max));
      ends.forEach(
          (partition, end) ->
              next.computeIfPresent(partition.partition(), (_, at) -> at >= end ? null : at));
      return new MessagePage(oldest, next);
    }
  }

  /** Positions as the last page gave them: {@code 0:17,2:5}. */
  private static Map<Integer, Long> positions(String text) {
    Map<Integer, Long> positions = new HashMap<>();
    try {
      for (String pair : text.split(",", -1)) {
        int colon = pair.indexOf(':');
        if (colon > 0) {
          positions.put(
              Integer.parseInt(pair.substring(0, colon)),
              Long.parseLong(pair.substring(colon + 1)));
        }
      }
    } catch (NumberFormatException e) {
      throw new BadRequestException("'" + text + "' is no list of positions");
    }
    return positions;
  }
}
