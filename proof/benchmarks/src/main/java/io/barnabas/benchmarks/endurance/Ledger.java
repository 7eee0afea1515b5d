package io.barnabas.benchmarks.endurance;

import io.barnabas.client.ledger.LedgerValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks one topic's records with a few counters per partition. Each has a {@link LedgerValue}.
 * Thread-safe.
 */
final class Ledger {
  static final int PARTITIONS = 3;

  /** The value of records that are aborted, cancelled or refused. */
  static final String WITHDRAWN = "withdrawn";

  private static final int BATCH_RECORDS = 10;
  private static final int VALUE_LENGTH = 512;
  private static final int MAX_RESENT = 1_000;

  record Batch(int partition, long dueMs, List<String> values) {}

  private static final class Partition {
    long acknowledged;
    long read;
    long readOffset = -1;
    long committedOffset = -1;
    long readMs = System.currentTimeMillis();
  }

  private final String topic;
  private final long delayMs;
  private final List<Partition> partitions =
      Stream.generate(Partition::new).limit(PARTITIONS).toList();
  private final Deque<String> resent = new ArrayDeque<>();
  private int batches;
  private @Nullable Batch unacknowledged;

  Ledger(String topic, long delayMs) {
    this.topic = topic;
    this.delayMs = delayMs;
  }

  String topic() {
    return topic;
  }

  /** Returns the same batch until it is acknowledged. */
  synchronized Batch next() {
    if (unacknowledged == null) {
      int partition = batches % PARTITIONS;
      long first = partitions.get(partition).acknowledged;
      long dueMs = delayMs == 0 ? 0 : System.currentTimeMillis() + delayMs;
      unacknowledged =
          new Batch(
              partition,
              dueMs,
              LongStream.range(first, first + BATCH_RECORDS)
                  .mapToObj(it -> new LedgerValue(it, dueMs).text(topic, partition, VALUE_LENGTH))
                  .toList());
    }
    return unacknowledged;
  }

  synchronized void acknowledge() {
    partitions.get(batches++ % PARTITIONS).acknowledged += BATCH_RECORDS;
    unacknowledged = null;
  }

  /** A producer without idempotence will send the value again, so one more copy is legitimate. */
  synchronized void allowCopy(String value) {
    resent.add(value);
    if (resent.size() > MAX_RESENT) {
      resent.remove();
    }
  }

  /** Checks a record. After a rebalance, a consumer may read uncommitted offsets again. */
  synchronized void read(int partition, long offset, String value) {
    Partition state = partitions.get(partition);
    String at = topic + "-" + partition + " at offset " + offset + ": ";
    require(!value.equals(WITHDRAWN), at + "an aborted, cancelled or refused record was delivered");
    LedgerValue parsed =
        LedgerValue.parse(topic, partition, VALUE_LENGTH, value)
            .orElseThrow(() -> new AssertionError(at + "corrupt value"));
    long sequence = parsed.sequence();
    require(System.currentTimeMillis() >= parsed.dueMs(), at + "delivered early");
    require(offset > state.committedOffset, at + "delivered again after its commit");
    if (offset <= state.readOffset) {
      require(sequence < state.read, at + "the offset held another record before");
      return;
    }
    state.readOffset = offset;
    if (sequence < state.read) {
      require(resent.remove(value), at + "record " + sequence + " is duplicated");
      return;
    }
    require(
        sequence == state.read,
        at + "record " + state.read + " is lost or reordered, got " + sequence);
    state.read++;
    state.readMs = System.currentTimeMillis();
  }

  /** Notes that the consumer has committed the record at the offset. */
  synchronized void committed(int partition, long offset) {
    partitions.get(partition).committedOffset = offset;
  }

  synchronized boolean isFlowing() {
    return partitions.stream().anyMatch(it -> it.read > 0);
  }

  synchronized boolean isDrained() {
    return partitions.stream().allMatch(it -> it.read > 0 && it.read >= it.acknowledged);
  }

  synchronized void requireProgressSince(long sinceMs) {
    require(
        partitions.stream().allMatch(it -> it.readMs >= sinceMs),
        "A partition is stuck in " + this);
  }

  /** Throws an error, which {@link Workers} never retries. */
  static void require(boolean holds, String violation) {
    if (!holds) {
      throw new AssertionError(violation);
    }
  }

  @Override
  public synchronized String toString() {
    return topic
        + ": read "
        + partitions.stream().map(it -> it.read + " of " + it.acknowledged).toList();
  }
}
