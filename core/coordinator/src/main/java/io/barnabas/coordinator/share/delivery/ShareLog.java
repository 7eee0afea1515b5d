package io.barnabas.coordinator.share.delivery;

import io.barnabas.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The partition that a share partition reads, through its leader. */
public interface ShareLog {
  String topic();

  int leaderEpoch();

  long startOffset();

  /** Returns the high watermark, or the last stable offset for {@code read_committed}. */
  long endOffset(boolean isReadCommitted);

  /** Returns the first offset at or after a timestamp, or the high watermark if there is none. */
  CompletionStage<Long> offsetAt(long timestampMs);

  /** Reads from the batch that holds an offset; the first batch is whole whatever its size. */
  CompletionStage<Slice> read(long offset, int maxBytes, boolean isReadCommitted);

  /** Returns how many bytes {@link #read} would return, without loading them. */
  CompletionStage<Integer> sizeFrom(long offset, int maxBytes, boolean isReadCommitted);

  /** Runs a task once when more data is readable. Replaces any previous task. */
  void watch(Runnable onGrowth);

  void stopWatching();

  /**
   * The result of a read.
   *
   * @param batches record batches with unverified checksums; the last may be truncated
   * @param isAborted whether a batch belongs to an aborted transaction
   */
  record Slice(ByteBuffer batches, Predicate<RecordBatch> isAborted) {}
}
