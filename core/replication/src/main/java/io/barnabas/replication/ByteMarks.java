package io.barnabas.replication;

import io.barnabas.log.PartitionLog;
import java.util.ArrayDeque;

/**
 * Counts the bytes that have come to a partition under its present leader, and how many of them are
 * committed, so that who waits for some knows when there are enough.
 */
final class ByteMarks {
  /** Small, as most brokers have many partitions in which little waits. */
  private final ArrayDeque<Mark> uncommitted = new ArrayDeque<>(1);

  private long written;
  private long committed;

  /** So many bytes had been written when the record of an offset was. */
  private record Mark(long lastOffset, long bytes) {}

  /** Begins with a log. What of it is not committed yet is one byte to who waits. */
  static ByteMarks of(PartitionLog log) {
    ByteMarks marks = new ByteMarks();
    long lastOffset = log.logEndOffset() - 1;
    if (lastOffset >= log.highWatermark()) {
      marks.onWritten(lastOffset, 1, log.highWatermark());
    }
    return marks;
  }

  /** What is in the log. */
  long written() {
    return written;
  }

  /** What consumers can read. */
  long committed() {
    return committed;
  }

  void onWritten(long lastOffset, int sizeBytes, long highWatermark) {
    written += sizeBytes;
    if (lastOffset < highWatermark) {
      committed = written;
    } else {
      uncommitted.add(new Mark(lastOffset, written));
    }
  }

  /** The log was cut: what follows has these offsets again. */
  void onCut(long offset) {
    uncommitted.removeIf(mark -> mark.lastOffset() >= offset);
  }

  /** Takes over a new high watermark; true if there is more for consumers. */
  boolean onCommitted(long highWatermark) {
    long before = committed;
    while (!uncommitted.isEmpty() && uncommitted.peek().lastOffset() < highWatermark) {
      committed = uncommitted.remove().bytes();
    }
    return committed > before;
  }
}
