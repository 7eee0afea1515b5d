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

  /** The high watermark, or for readers of committed records the last stable offset. */
  long endOffset(boolean isReadCommitted);

  /** The first offset that is not older than a time; the high watermark if there is none. */
  CompletionStage<Long> offsetAt(long timestampMs);

  /** Reads from the batch that holds an offset; the first batch is whole whatever its size. */
  CompletionStage<Slice> read(long offset, int maxBytes, boolean isReadCommitted);

  /** How many bytes such a read would give, without loading them. */
  CompletionStage<Integer> sizeFrom(long offset, int maxBytes, boolean isReadCommitted);

  /** Runs a task once, when more can be read. It replaces the task given before. */
  void watch(Runnable onGrowth);

  void stopWatching();

  /**
   * What was read.
   *
   * @param batches the last may be cut off; their checksums are not verified
   * @param isAborted whether a batch belongs to an aborted transaction
   */
  record Slice(ByteBuffer batches, Predicate<RecordBatch> isAborted) {}
}
