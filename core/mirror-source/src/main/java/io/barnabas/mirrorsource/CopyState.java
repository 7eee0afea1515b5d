package io.barnabas.mirrorsource;

import io.barnabas.record.RecordBatch;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The state of a mirror partition's check that the source's log continues its own. Any error leads
 * back to Comparing, and a failed write to Loading.
 *
 * <pre>{@code
 * Unread -> Loading -> Comparing <-> Copying      any -> Sealing
 *                          ^v
 *                       Measuring
 * }</pre>
 */
sealed interface CopyState {
  /**
   * The end of the mirror's log. Valid only while the log still ends at this offset.
   *
   * @param last the last batch, or null if the local log has none
   * @param sourceEpoch the last batch's leader epoch at the source; -1 if unknown
   */
  record Tail(long endOffset, @Nullable LastBatch last, int sourceEpoch) {
    static Tail of(@Nullable RecordBatch batch, long endOffset, int sourceEpoch) {
      LastBatch last = batch == null || SourceBatches.isBridge(batch) ? null : LastBatch.of(batch);
      return new Tail(endOffset, last, sourceEpoch);
    }
  }

  record Unread() implements CopyState {}

  record Loading() implements CopyState {}

  /** The states that fetch. */
  sealed interface Fetching extends CopyState {
    Tail tail();

    default long fetchOffset() {
      return tail().endOffset();
    }
  }

  /**
   * Refetches the last batch to compare it.
   *
   * @param sourceStartOffset 0 unless the source has deleted that batch
   */
  record Comparing(Tail tail, long sourceStartOffset) implements Fetching {
    @Override
    public long fetchOffset() {
      return Math.max(sourceStartOffset, tail.endOffset() - (tail.last() == null ? 0 : 1));
    }
  }

  /**
   * Fetches at the mirror's end offset, which is out of range only if the source's log is shorter.
   */
  record Measuring(Tail tail) implements Fetching {}

  /**
   * Appends what the source sends.
   *
   * @param isExtended whether batches were appended since the comparison
   */
  record Copying(Tail tail, boolean isExtended) implements Fetching {}

  record Sealing(CompletableFuture<Void> markers) implements CopyState {}
}
