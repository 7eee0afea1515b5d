package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.ConsoleBudget;
import io.barnabas.console.web.WorkLimit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads a topic through, the newest part of each partition first, and tells on the way how far it
 * is. It works half of the time at most, so that producers have the processor too.
 */
public final class TopicScan {
  private static final int FIRST_BLOCK_OFFSETS = 500;
  private static final int MAX_BLOCK_OFFSETS = 20_000;
  private static final int BLOCK_GROWTH = 4;
  private static final long REPORT_NS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long WORK_NS = TimeUnit.MILLISECONDS.toNanos(5);

  private final PartitionReader reader;
  private final Visitor visitor;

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

  private TopicScan(PartitionReader reader, Visitor visitor) {
    this.reader = reader;
    this.visitor = visitor;
  }

  /**
   * How far a scan is.
   *
   * @param total messages that are to be read
   * @param isOver whether nothing more will come
   */
  public record Progress(long read, long total, long bytes, boolean isOver) {}

  /** Is told of the messages in blocks. Within a block the oldest come first. */
  public interface Visitor {
    void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message);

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
   * Reads until the visitor has seen all, or enough.
   *
   * @throws IOException as the visitor does
   */
  public static void run(Cluster cluster, String topic, ScanRange range, Visitor visitor)
      throws IOException {
    TopicScan scan = new TopicScan(new PartitionReader(cluster), visitor);
    scan.plan(cluster, topic, range);
    try (WorkLimit.Lease _ = ConsoleBudget.SCANS.acquire()) {
      scan.read();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void plan(Cluster cluster, String topic, ScanRange range) {
    Map<TopicPartition, OffsetSpec> first = new HashMap<>();
    Map<TopicPartition, OffsetSpec> last = new HashMap<>();
    Map<TopicPartition, OffsetSpec> inTime = new HashMap<>();
    cluster.topic(topic).partitions().stream()
        .filter(partition -> range.has(partition.index()))
        .map(partition -> new TopicPartition(topic, partition.index()))
        .forEach(
            partition -> {
              first.put(partition, OffsetSpec.EARLIEST);
              last.put(partition, OffsetSpec.LATEST);
              if (range.sinceMs() >= 0) {
                inTime.put(partition, OffsetSpec.ofTime(range.sinceMs()));
              }
            });
    OffsetLookup lookup = new OffsetLookup(cluster);
    Map<TopicPartition, ListedOffset> ends = lookup.find(last, false);
    Map<TopicPartition, ListedOffset> recent = lookup.find(inTime, false);
    lookup
        .find(first, false)
        .forEach(
            (partition, start) -> {
              long end = Math.min(range.to(), ends.getOrDefault(partition, start).offset());
              ListedOffset since = recent.get(partition);
              // Where no record is as new as that, there is no offset for it.
              long from = since == null ? 0 : since.offset() < 0 ? end : since.offset();
              from = Math.max(Math.max(from, range.from()), start.offset());
              if (from < end) {
                total += end - from;
                rests.add(new Rest(partition, from, end, Long.MAX_VALUE, FIRST_BLOCK_OFFSETS));
              }
            });
  }

  private void read() throws IOException {
    boolean isWanted = visitor.wantsMore(Long.MAX_VALUE);
    while (isWanted && !rests.isEmpty()) {
      Rest rest = rests.remove();
      long from = Math.max(rest.start(), rest.end() - rest.block());
      long oldestMs = readBlock(rest.partition(), from, rest.end());
      read += rest.end() - from;
      if (from > rest.start()) {
        long block = Math.min(MAX_BLOCK_OFFSETS, rest.block() * BLOCK_GROWTH);
        rests.add(new Rest(rest.partition(), rest.start(), from, oldestMs, block));
      }
      Rest next = rests.peek();
      isWanted = visitor.wantsMore(next == null ? Long.MIN_VALUE : next.newestMs());
    }
    visitor.progress(new Progress(read, total, bytes, skipped == 0));
    if (skipped > 0) {
      throw new BadRequestException(
          "the result is incomplete, %d left out: %s".formatted(skipped, firstSkipped));
    }
  }

  /** Gives the time of the block's first record. */
  private long readBlock(TopicPartition partition, long from, long to) {
    long[] oldestMs = {Long.MIN_VALUE};
    reader.read(
        partition,
        from,
        to,
        message -> {
          if (oldestMs[0] == Long.MIN_VALUE) {
            oldestMs[0] = message.timestampMs();
          }
          bytes += sizeOf(message);
          visitor.visit(message);
          rest(message.offset() - from);
          return true;
        },
        oversized -> {
          if (oldestMs[0] == Long.MIN_VALUE) {
            oldestMs[0] = oversized.timeMs();
          }
          if (skipped++ == 0) {
            firstSkipped = oversized.reason();
          }
          rest(oversized.offset() - from);
          return true;
        });
    return oldestMs[0];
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
