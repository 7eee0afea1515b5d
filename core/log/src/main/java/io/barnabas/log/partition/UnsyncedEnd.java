package io.barnabas.log.partition;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Outbound;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.segment.RecentBatches;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentTail;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The batches at the end of a log that are in memory but not yet synced. A failed write or a crash
 * loses them. Confined to the log's shard.
 */
public record UnsyncedEnd(PartitionLog log) {
  /** Passes the size of each write to the active segment to the watcher, when the write starts. */
  public void watch(IntConsumer watcher) {
    log.segments().active().watchTail(watcher);
  }

  /** The offset after the unsynced batches, or the written offset if there are none. */
  public long endOffset() {
    Segment active = log.segments().active();
    SegmentTail tail = active.tail();
    return tail == null || tail.end() <= active.writtenBytes() || log.unavailable().isPresent()
        ? log.writtenOffset()
        : Math.max(log.writtenOffset(), recent().offsetAt(tail.end()));
  }

  /**
   * Reads at least one batch, up to {@link #endOffset}. Returns null if no batch is unsynced, or if
   * the offset cannot be served from memory.
   */
  public @Nullable ReadResult read(long offset, int maxBytes) {
    SegmentTail tail = log.segments().active().tail();
    if (tail == null
        || offset < log.logStartOffset()
        || endOffset() <= Math.max(offset, log.writtenOffset())) {
      return null;
    }
    int first = recent().find(offset);
    if (first == RecentBatches.UNKNOWN || recent().position(first) < tail.start()) {
      return null;
    }
    int position = recent().position(first);
    int firstBytes = recent().sizeBytes(first);
    int sizeBytes = (int) Math.min(tail.end() - position, Math.max(maxBytes, firstBytes));
    FileSlice lent = tail.lend(log.state().shard(), position, sizeBytes);
    return lent == null
        ? null
        : new ReadResult(new Outbound.FileBytes(lent), firstBytes, List.of());
  }

  private RecentBatches recent() {
    return log.state().tail().recent();
  }
}
