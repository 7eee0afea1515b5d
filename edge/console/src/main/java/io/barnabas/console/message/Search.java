package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.schema.ValueDecoder;
import io.barnabas.console.web.ConsoleBudget;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.WorkLimit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Searches a topic for a text, and tells what it finds, the newest first. */
public final class Search implements TopicScan.Visitor {
  private static final int MAX_FOUND = 500;
  private static final int SMALL_BYTES = 4096;

  private final SearchText text;
  private final @Nullable ValueDecoder decoder;
  private final EventStream events;

  /** The newest matches of the block, as many as may still be shown. */
  private final Deque<Supplier<Message>> inBlock = new ArrayDeque<>();

  private int found;

  private Search(SearchText text, @Nullable ValueDecoder decoder, EventStream events) {
    this.text = text;
    this.decoder = decoder;
    this.events = events;
  }

  /**
   * How far a search is.
   *
   * @param total messages that are to be searched
   * @param isOver whether nothing more will come
   * @param unstable offsets that open transactions hold back
   */
  public record Progress(
      long searched, long total, long bytes, int found, boolean isOver, long unstable) {
    public Progress(long searched, long total, long bytes, int found, boolean isOver) {
      this(searched, total, bytes, found, isOver, 0);
    }
  }

  /**
   * Searches until all has been seen, enough has been found, or the visitor is gone.
   *
   * @throws IOException in the last case
   */
  public static void run(
      Cluster cluster, Request request, @Nullable ValueDecoder decoder, EventStream events)
      throws IOException {
    int only = Math.clamp(request.number("partition", -1), -1, Integer.MAX_VALUE);
    TopicScan.run(
        cluster,
        request.name("topic"),
        only < 0
            ? ScanRange.ALL
            : ScanRange.ALL.inPartitions(
                Set.of(cluster.topic(request.name("topic")).partition(only).index())),
        Isolation.of(request),
        new Search(
            SearchText.of(request.text("in"), request.text("text"), decoder), decoder, events));
  }

  @Override
  public void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message) {
    visit(message, TransactionStatus.COMMITTED);
  }

  @Override
  public void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message, TransactionStatus status) {
    if (text.isIn(message)) {
      inBlock.add(preview(message, status));
      if (++found > MAX_FOUND) {
        inBlock.removeFirst();
      }
    }
  }

  @Override
  public boolean wantsMore(long newestLeftMs) throws IOException {
    if (!inBlock.isEmpty()) {

      events.tell("found", decodeBlock());
      inBlock.clear();
    }
    return found < MAX_FOUND;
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
            progress.unstable()));
  }

  /** Most matches give way to newer ones, so those that are cheap to keep are decoded last. */
  private Supplier<Message> preview(
      ConsumerRecord<ByteBuffer, ByteBuffer> message, TransactionStatus status) {
    if (message.headers().isEmpty() && TopicScan.sizeOf(message) <= SMALL_BYTES) {
      return () -> Message.of(message, status, Message.PREVIEW_BYTES, decoder);
    }
    Message decoded = Message.of(message, status, Message.PREVIEW_BYTES, decoder);
    return () -> decoded;
  }

  private List<Message> decodeBlock() {
    try (WorkLimit.Lease _ = ConsoleBudget.FETCHES.acquire()) {
      return inBlock.reversed().stream().map(Supplier::get).toList();
    }
  }
}
