package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.Undecoded;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.ConsoleBudget;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.WorkLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Searches a topic for a text, and tells what it finds block by block. The newest 500 matches are
 * among those told: by offset within a partition, and by time between partitions. From a start
 * position it is the oldest 500, found by the same rules with negated times.
 */
public final class Search implements TopicScan.Visitor {
  private static final int MAX_FOUND = 500;
  private static final int SMALL_BYTES = 4096;

  private final SearchText text;
  private final Decoding decoding;
  private final EventStream events;
  private final boolean isOldestFirst;

  /** The newest matches of the block, as many as may still be shown of its partition. */
  private final Deque<Match> inBlock = new ArrayDeque<>();

  private final Map<Integer, Integer> foundByPartition = new HashMap<>();

  /** The times of the newest matches that were told. */
  private final Queue<Long> toldMs = new PriorityQueue<>();

  private int found;

  private Search(SearchText text, Decoding decoding, EventStream events, boolean isOldestFirst) {
    this.isOldestFirst = isOldestFirst;
    this.text = text;
    this.decoding = decoding;
    this.events = events;
  }

  private record Match(long timeMs, Supplier<Message> message) {}

  /**
   * How far a search is.
   *
   * @param total messages that are to be searched
   * @param isOver whether nothing more will come
   * @param unstable offsets that open transactions hold back
   * @param undecoded what could be searched as bytes only
   */
  public record Progress(
      long searched,
      long total,
      long bytes,
      int found,
      boolean isOver,
      long unstable,
      Undecoded undecoded) {}

  /**
   * @param first the partitions that are searched before the others
   */
  static void run(
      Decoding decoding, Cluster cluster, Request request, Set<Integer> first, EventStream events)
      throws IOException {
    int only = Math.clamp(request.number("partition", -1), -1, Integer.MAX_VALUE);
    Optional<ScanRange> started = start(request);
    ScanRange range = started.orElse(ScanRange.ALL);
    TopicScan.run(
        cluster,
        request.name("topic"),
        only < 0
            ? range
            : range.inPartitions(
                Set.of(cluster.topic(request.name("topic")).partition(only).index())),
        Isolation.of(request),
        started.isPresent(),
        first,
        new Search(
            new SearchText(decoding, request.text("in"), request.text("text")),
            decoding,
            events,
            started.isPresent()));
  }

  /** Empty if the request names no start position. */
  static Optional<ScanRange> start(Request request) {
    String from = request.text("from");
    long at = Math.max(0, request.number("at", 0));
    return switch (from) {
      case "", "newest" -> Optional.empty();
      case "oldest" -> Optional.of(ScanRange.ALL);
      case "offset" -> Optional.of(new ScanRange(null, at, Long.MAX_VALUE, Long.MIN_VALUE));
      case "time" -> Optional.of(new ScanRange(null, 0, Long.MAX_VALUE, at));
      default -> throw new BadRequestException("messages can't be searched from " + from);
    };
  }

  @Override
  public void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message) {
    visit(message, TransactionStatus.COMMITTED);
  }

  @Override
  public void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message, TransactionStatus status) {
    if (text.isIn(message)) {
      found++;
      boolean isFull =
          foundByPartition.merge(message.partition().partition(), 1, Integer::sum) > MAX_FOUND;
      if (!isOldestFirst) {
        inBlock.add(new Match(message.timestampMs(), preview(message, status)));
        if (isFull) {
          inBlock.removeFirst();
        }
      } else if (!isFull) {
        inBlock.addFirst(new Match(-message.timestampMs(), preview(message, status)));
      }
    }
  }

  private boolean isRoomFor(long timeMs) {
    return toldMs.size() < MAX_FOUND || timeMs > toldMs.element();
  }

  @Override
  public boolean wantsMore(long newestLeftMs) throws IOException {
    List<Match> news = new ArrayList<>();
    for (Match match : inBlock.reversed()) {
      if (isRoomFor(match.timeMs())) {
        news.add(match);
        toldMs.add(match.timeMs());
      }
      if (toldMs.size() > MAX_FOUND) {
        toldMs.remove();
      }
    }
    inBlock.clear();
    if (!news.isEmpty()) {
      events.tell("found", decode(news));
    }
    return isRoomFor(newestLeftMs);
  }

  @Override
  public void progress(TopicScan.Progress progress) throws IOException {
    events.tell(
        "progress",
        new Progress(
            progress.read(),
            progress.total(),
            progress.bytes(),
            found,
            progress.isOver(),
            progress.unstable(),
            text.undecoded()));
  }

  /** Most matches give way to newer ones, so those that are cheap to keep are decoded last. */
  private Supplier<Message> preview(
      ConsumerRecord<ByteBuffer, ByteBuffer> message, TransactionStatus status) {
    if (message.headers().isEmpty() && TopicScan.sizeOf(message) <= SMALL_BYTES) {
      return () -> Message.of(message, status, Message.PREVIEW_BYTES, decoding);
    }
    Message decoded = Message.of(message, status, Message.PREVIEW_BYTES, decoding);
    return () -> decoded;
  }

  private List<Message> decode(List<Match> matches) {
    try (WorkLimit.Lease _ = ConsoleBudget.FETCHES.acquire()) {
      return matches.stream().map(match -> match.message().get()).toList();
    }
  }
}
