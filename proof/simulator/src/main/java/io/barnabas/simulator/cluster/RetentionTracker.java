package io.barnabas.simulator.cluster;

import io.barnabas.record.RecordBatch;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.Sender;
import io.barnabas.simulator.batch.Value;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Tracks which batches retention must keep, in a partition with one writer. */
final class RetentionTracker {
  /** More than a writer has in flight, so that every replica can still detect duplicates. */
  static final int RETENTION_BYTES = 4_000;

  /** An allowance for the markers that a promotion adds to only one cluster's log. */
  private static final int MARKER_BYTES = 200;

  private static final int MAX_BATCH_BYTES = 1_000;

  private final PartitionHistory history;
  private final int keptBytes;
  private final NavigableMap<Long, Long> offsetByPosition = new TreeMap<>();
  private long bytes;

  /**
   * @param earlier the batches already in the log
   */
  RetentionTracker(PartitionHistory history, List<RecordBatch> earlier, boolean isMirrored) {
    this.history = history;
    keptBytes = RETENTION_BYTES - (isMirrored ? MARKER_BYTES : 0);
    earlier.forEach(batch -> add(batch.baseOffset(), batch.sizeBytes()));
  }

  void add(List<Value> batch) {
    add(
        history.firstOffset() + batch.getFirst().number(),
        BatchFormat.encode(Sender.ANONYMOUS, 0, batch).remaining());
  }

  private void add(long offset, int sizeBytes) {
    offsetByPosition.put(bytes, offset);
    bytes += sizeBytes;
    history.deletionAsked(startAt(bytes));
  }

  /**
   * Whether another batch can be written without retention passing the history's deletion limit.
   */
  boolean hasRoom() {
    return startAt(bytes + MAX_BATCH_BYTES) <= history.deletionLimit();
  }

  private long startAt(long sizeBytes) {
    Map.Entry<Long, Long> first = offsetByPosition.floorEntry(sizeBytes - keptBytes);
    return first == null ? 0 : first.getValue();
  }
}
