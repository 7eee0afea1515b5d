package io.barnabas.client.produce;

import io.barnabas.client.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds the batches of one partition that have not been sent yet: the last one is open. Threads
 * that send put records in, the shard takes batches out; whoever does anything with it holds its
 * monitor.
 */
final class PartitionQueue {
  private static final int GROWTH = 4;

  /**
   * A link that is slower for a small batch may not carry grown ones within the request timeout.
   */
  private static final long QUICK_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private final TopicPartition partition;
  private final ArrayDeque<Batch> batches = new ArrayDeque<>(2);
  private volatile int size;
  private int lastBytes;
  private volatile boolean isQuick;
  private volatile boolean wasRefused;

  PartitionQueue(TopicPartition partition) {
    this.partition = partition;
  }

  TopicPartition partition() {
    return partition;
  }

  /** The batch that may take another record, null if there is none. */
  @Nullable Batch open() {
    return batches.peekLast();
  }

  /** Takes a new batch behind the others, the last of which is complete. */
  void add(Batch batch) {
    Batch complete = batches.peekLast();
    if (complete != null) {
      complete.seal();
    }
    batches.add(batch);
    size = batches.size();
  }

  /** The size of the newest batch, also if it has been taken out. */
  int lastBytes() {
    Batch open = open();
    return open == null ? lastBytes : open.expectedBytes();
  }

  /**
   * The size limit of a new batch. It grows only behind a batch that has filled before it was sent,
   * so that a thin partition reserves no more of {@code buffer.memory} than {@code batch.size}.
   */
  int nextBatchBytes(ProducerConfig.Batching batching) {
    Batch full = open();
    long wanted = full != null && isQuick && !wasRefused ? (long) GROWTH * full.expectedBytes() : 0;
    return Math.clamp(wanted, batching.batchBytes(), batching.grownBatchBytes());
  }

  /** The leader has acknowledged a batch so long after it was sent. Needs no monitor. */
  void acknowledgedAfter(long tookNs) {
    isQuick = tookNs < QUICK_NS;
  }

  /** The leader has refused a batch that had to be split. Needs no monitor. */
  void stopGrowing() {
    wasRefused = true;
  }

  @Nullable Batch first() {
    return batches.peek();
  }

  /** Whether the first batch takes no more records. */
  boolean hasFull() {
    Batch first = batches.peek();
    return first != null && (batches.size() > 1 || first.isFull());
  }

  /** Whether none waits for more records. */
  boolean areAllFull() {
    Batch last = batches.peekLast();
    return last == null || last.isFull();
  }

  /** How many batches there are. Needs no monitor. */
  int size() {
    return size;
  }

  /** Takes the first batch out, full or not. */
  @Nullable Batch take() {
    Batch first = batches.poll();
    size = batches.size();
    if (first != null) {
      first.seal();
      lastBytes = first.expectedBytes();
    }
    return first;
  }

  List<Batch> all() {
    return new ArrayList<>(batches);
  }
}
