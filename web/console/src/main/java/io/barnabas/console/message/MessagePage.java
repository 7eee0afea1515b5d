package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Some messages of a topic.
 *
 * @param next where reading goes on, by partition; partitions that are read to their end are left
 *     out
 * @param ends the end offsets when the page was read, where a live view goes on
 * @param unavailable why partitions are missing from the page
 * @param unstable how many offsets open transactions hold back
 */
public record MessagePage(
    List<Message> messages,
    Map<Integer, Long> next,
    Map<Integer, Long> ends,
    Map<Integer, String> unavailable,
    long unstable) {
  private static final int DEFAULT_ROWS = 50;
  private static final int MAX_ROWS = 500;

  private static final Comparator<Message> BY_TIME = Comparator.comparingLong(Message::time);

  static MessagePage of(Decoding decoding, Cluster cluster, Request request) {
    Reading reading = new Reading(cluster, request, decoding);
    return switch (request.text("from")) {
      case "", "newest" -> reading.newest();
      case "oldest" -> reading.onwards(0);
      case "offset" -> reading.onwards(request.number("at", 0));
      case "time" -> reading.fromTime(request.number("at", 0));
      default ->
          throw new BadRequestException("messages can't be read from " + request.text("from"));
    };
  }

  /** One request at work. */
  private static final class Reading {
    private final PartitionReader reader;
    private final TopicOffsets offsets;
    private final Map<Integer, Long> given;
    private final int rows;
    private final Decoding decoding;
    private final Deque<Message> found = new ArrayDeque<>();
    private final Map<Integer, Long> next = new TreeMap<>();

    /** How many messages are left in the partitions that have less than a page of them. */
    private final Map<Integer, Integer> left = new HashMap<>();

    Reading(Cluster cluster, Request request, Decoding decoding) {
      this.decoding = decoding;
      this.reader = new PartitionReader(cluster, Isolation.of(request));
      this.given = positions(request.text("next"));
      this.offsets =
          new TopicOffsets(
              cluster,
              request.name("topic"),
              TopicOffsets.chosen(cluster, request)
                  .and(it -> given.isEmpty() || given.containsKey(it)),
              Isolation.of(request));
      this.rows = Math.clamp(request.number("rows", DEFAULT_ROWS), 1, MAX_ROWS);
    }

    /** The newest of all partitions are among the newest of each. */
    MessagePage newest() {
      for (TopicPartition partition : offsets.available()) {
        long end = offsets.end(partition);
        long before = Math.min(end, given.getOrDefault(partition.partition(), end));
        add(
            partition,
            before,
            () -> last(partition, offsets.start(partition), before),
            BY_TIME.reversed());
      }
      found.forEach(message -> next.merge(message.partition(), message.offset(), Math::min));
      offsets.available().forEach(it -> next.remove(it.partition(), offsets.start(it)));
      return page();
    }

    MessagePage fromTime(long timeMs) {
      offsets.skipTo(Math.max(0, timeMs));
      return onwards(0);
    }

    MessagePage onwards(long offset) {
      for (TopicPartition partition : offsets.available()) {
        long from =
            Math.max(offsets.start(partition), given.getOrDefault(partition.partition(), offset));
        add(partition, from, () -> first(partition, from), BY_TIME);
      }
      found.forEach(message -> next.merge(message.partition(), message.offset() + 1, Math::max));
      offsets.available().forEach(it -> next.remove(it.partition(), offsets.end(it)));
      return page();
    }

    private void add(
        TopicPartition partition,
        long position,
        Supplier<Deque<Message>> read,
        Comparator<Message> order) {
      try {
        Deque<Message> part = read.get();
        next.put(partition.partition(), position);
        if (part.size() < rows) {
          left.put(partition.partition(), part.size());
        }
        merge(part, order);
      } catch (ClientException e) {
        offsets.fail(partition, e);
      }
    }

    private MessagePage page() {
      found.forEach(message -> left.computeIfPresent(message.partition(), (_, count) -> count - 1));
      next.keySet().removeIf(partition -> left.getOrDefault(partition, 1) == 0);
      Map<Integer, Long> ends = new TreeMap<>();
      offsets.available().forEach(it -> ends.put(it.partition(), offsets.end(it)));
      return new MessagePage(
          List.copyOf(found), next, ends, offsets.unavailable(), offsets.unstable());
    }

    /**
     * Adds a partition to those found, and keeps a page of them. Each partition stays in its own
     * order, so that reading can go on behind the last one taken of it.
     */
    private void merge(Deque<Message> part, Comparator<Message> order) {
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
            decoding,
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

    private Deque<Message> first(TopicPartition partition, long from) {
      Deque<Message> part = new ArrayDeque<>();
      reader.preview(
          partition,
          from,
          offsets.end(partition),
          decoding,
          message -> part.add(message) && part.size() < rows);
      return part;
    }
  }

  /** Positions as the last page gave them: {@code 0:17,2:5}. */
  static Map<Integer, Long> positions(String text) {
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
      throw new BadRequestException("'" + text + "' is not a list of positions");
    }
    return positions;
  }
}
