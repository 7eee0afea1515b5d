package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.ConsoleBudget;
import io.barnabas.console.web.WorkLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;

/**
 * Reads a topic through, the newest or the oldest part of each partition first, and tells on the
 * way how far it is. It works half of the time at most, so that producers have the processor too.
 */
public final class TopicScan {
  private static final int FIRST_BLOCK_OFFSETS = 500;
  private static final int MAX_BLOCK_OFFSETS = 20_000;
  private static final int BLOCK_GROWTH = 4;
  private static final long REPORT_NS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long WORK_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final PartitionReader reader;
  private final TopicOffsets offsets;
  private final Visitor visitor;

  /** Then all times that order the work are negated, also those that the visitor is told. */
  private final boolean isOldestFirst;

  /** What is left of each partition; the one whose rest is the newest is next. */
  private final PriorityQueue<Rest> rests =
      new PriorityQueue<>(Comparator.comparingLong(Rest::newestMs).reversed());

  private long skipped;
  private String firstSkipped = "";
  private long total;
  private long read;
  private long bytes;
  private long reportedNs = System.nanoTime();
  private long workSinceNs = System.nanoTime();

  private TopicScan(
      PartitionReader reader, TopicOffsets offsets, boolean isOldestFirst, Visitor visitor) {
    this.isOldestFirst = isOldestFirst;
    this.offsets = offsets;
    this.reader = reader;
    this.visitor = visitor;
  }

  /**
   * How far a scan is.
   *
   * @param total messages that are to be read
   * @param isOver whether nothing more will come
   * @param unstable offsets that open transactions hold back; they are not of the total
   */
  public record Progress(long read, long total, long bytes, boolean isOver, long unstable) {
    public Progress(long read, long total, long bytes, boolean isOver) {
      this(read, total, bytes, isOver, 0);
    }
  }

  /** Is told of the messages in blocks. Within a block the oldest come first. */
  public interface Visitor {
    void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message);

    /** For those who read uncommitted records too. */
    default void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message, TransactionStatus status) {
      visit(message);
    }

    /**
     * A block is over.
     *
     * @param newestLeftMs what is left is not newer, as far as is known
     * @return whether the rest is needed too
     * @throws IOException if nobody wants to know any more
     */
    boolean wantsMore(long newestLeftMs) throws IOException;

    /**
     * Is told from time to time, and at the end.
     *
     * @throws IOException if nobody wants to know any more
     */
    void progress(Progress progress) throws IOException;
  }

  /**
   * Offsets that have not been read.
   *
   * @param newestMs what is here is not newer, as far as is known
   * @param block how many are to be read at once
   */
  private record Rest(TopicPartition partition, long start, long end, long newestMs, long block) {}

  /**
   * Reads committed records until the visitor has seen all, or enough.
   *
   * @throws ClientException if a partition could not be read to its end
   * @throws IOException as the visitor does
   */
  public static void run(Cluster cluster, String topic, ScanRange range, Visitor visitor)
      throws IOException {
    run(cluster, topic, range, Isolation.READ_COMMITTED, false, Set.of(), visitor);
  }

  static void run(
      Cluster cluster,
      String topic,
      ScanRange range,
      Isolation isolation,
      boolean isOldestFirst,
      Set<Integer> first,
      Visitor visitor)
      throws IOException {
    TopicOffsets offsets = new TopicOffsets(cluster, topic, range::has, isolation);
    TopicScan scan =
        new TopicScan(new PartitionReader(cluster, isolation), offsets, isOldestFirst, visitor);
    scan.plan(range);
    try (WorkLimit.Lease _ = ConsoleBudget.SCANS.acquire()) {
      scan.read(first);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void plan(ScanRange range) {
    if (range.sinceMs() >= 0) {
      offsets.skipTo(range.sinceMs());
    }
    for (TopicPartition partition : offsets.available()) {
      long from = Math.max(range.from(), offsets.start(partition));
      long end = Math.min(range.to(), offsets.end(partition));
      if (from < end) {
        total += end - from;
        rests.add(new Rest(partition, from, end, Long.MAX_VALUE, FIRST_BLOCK_OFFSETS));
      }
    }
  }

  private void read(Set<Integer> first) throws IOException {
    List<Rest> others =
        rests.stream().filter(it -> !first.contains(it.partition().partition())).toList();
    rests.removeIf(it -> !first.contains(it.partition().partition()));
    if (!rests.isEmpty()) {
      readRests();
      rests.clear();
    }
    rests.addAll(others);
    readRests();
    finish();
  }

  private void readRests() throws IOException {
    boolean isWanted = visitor.wantsMore(Long.MAX_VALUE);
    while (isWanted && !rests.isEmpty()) {
      Rest rest = rests.remove();
      long size = Math.min(rest.block(), rest.end() - rest.start());
      long from = isOldestFirst ? rest.start() : rest.end() - size;
      long leftMs = readBlock(rest.partition(), from, from + size);
      read += size;
      long start = isOldestFirst ? from + size : rest.start();
      long end = isOldestFirst ? rest.end() : from;
      if (start < end) {
        long block = Math.min(MAX_BLOCK_OFFSETS, rest.block() * BLOCK_GROWTH);
        rests.add(new Rest(rest.partition(), start, end, leftMs, block));
      }
      Rest next = rests.peek();
      isWanted = visitor.wantsMore(next == null ? Long.MIN_VALUE : next.newestMs());
    }
  }

  private void finish() throws IOException {
    boolean isWhole = skipped == 0 && offsets.unavailable().isEmpty();
    visitor.progress(new Progress(read, total, bytes, isWhole, offsets.unstable()));
    offsets.requireAll();
    if (skipped > 0) {
      throw new BadRequestException(
          "the result is incomplete, %d left out: %s".formatted(skipped, firstSkipped));
    }
  }

  /** Gives the time of the record that is next to what is left. */
  private long readBlock(TopicPartition partition, long from, long to) {
    // A block of nothing but aborted records says nothing of the time beyond it.
    long[] leftMs = {Long.MAX_VALUE};
    LongConsumer note =
        timeMs ->
            leftMs[0] = isOldestFirst ? -timeMs : leftMs[0] == Long.MAX_VALUE ? timeMs : leftMs[0];
    reader.read(
        partition,
        from,
        to,
        (message, status) -> {
          note.accept(message.timestampMs());
          bytes += sizeOf(message);
          visitor.visit(message, status);
          rest(message.offset() - from);
          return true;
        },
        oversized -> {
          note.accept(oversized.timeMs());
          if (skipped++ == 0) {
            firstSkipped = oversized.reason();
          }
          rest(oversized.offset() - from);
          return true;
        });
    return leftMs[0];
  }

  static int sizeOf(ConsumerRecord<ByteBuffer, ByteBuffer> message) {
    return (message.key() == null ? 0 : message.key().remaining())
        + (message.value() == null ? 0 : message.value().remaining());
  }

  /** Lets others work, and tells how far it is. */
  private void rest(long inBlock) {
    long now = System.nanoTime();
    if (now - workSinceNs > WORK_NS) {
      // Much more than a slice was spent waiting, perhaps for another scan that rested.
      LockSupport.parkNanos(Math.min(now - workSinceNs, 2 * WORK_NS));
      workSinceNs = System.nanoTime();
    }
    if (now - reportedNs > REPORT_NS) {
      reportedNs = now;
      try {
        visitor.progress(new Progress(read + inBlock, total, bytes, false));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
