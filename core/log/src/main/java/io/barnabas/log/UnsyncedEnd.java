package io.barnabas.log;

import io.barnabas.environment.FileSlice;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Outbound;
import io.barnabas.log.read.ReadResult;
import io.barnabas.log.segment.RecentBatches;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentTail;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The batches of a log that are in memory while their sync runs. A failed write or a crash takes
 * them back. To be used on the log's shard.
 */
@Internal
public record UnsyncedEnd(PartitionLog log) {
  /** Tells a watcher the size of each write that begins in the active segment. */
  public void watch(IntConsumer watcher) {
    log.segments().active().watchTail(watcher);
  }

  /** The offset behind them; the written offset if there are none. */
  public long endOffset() {
    Segment active = log.segments().active();
    SegmentTail tail = active.tail();
    return tail == null || tail.end() <= active.writtenBytes() || log.unavailable().isPresent()
        ? log.writtenOffset()
        : Math.max(log.writtenOffset(), recent().offsetAt(tail.end()));
  }

  /**
   * Reads at least one batch, up to {@link #endOffset}. Null if all is written, or memory can't
   * serve the offset.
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
