package io.barnabas.coordinator.runtime;

import io.barnabas.protocol.RefusedException;
import io.barnabas.record.CompressionType;
import io.barnabas.record.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One partition of a coordinator's topic, as its leader sees it. To be used on the partition's
 * shard, where its stages complete too.
 */
public interface CoordinatorLog {
  /** What messages to the operator call it, such as {@code __consumer_offsets-7}. */
  String name();

  /** The first offset that can be read. */
  long startOffset();

  /** Whether records before {@link #startOffset} are lost here, and may yet come from a replica. */
  default boolean awaitsLostStart() {
    return false;
  }

  /** The offset that the next record gets, behind all that has been appended. */
  long endOffset();

  /** Everything below is committed, and can be read. */
  long committedOffset();

  /**
   * Completes when it is proven that no other broker had taken over at the time of the call. Fails
   * with {@link RefusedException}, NOT_COORDINATOR, where there is no proof in time.
   */
  default CompletionStage<Void> confirmLeadership() {
    return CompletableFuture.completedStage(null);
  }

  /** Whether nothing can be committed until another replica or a controller is back. */
  default boolean lacksReplicas() {
    return false;
  }

  /** How long an asker waits for a commit; {@code offsets.commit.timeout.ms}, from 1. */
  int commitTimeoutMs();

  /**
   * The newest epoch in which a producer has written here in a transaction; -1 if none is known.
   */
  int producerEpoch(long producerId);

  /**
   * Checks a marker against all that has been appended.
   *
   * @throws RefusedException as {@link #append(TransactionMarker)} would fail
   */
  default void check(TransactionMarker marker) {}

  /** The form of batches that the log takes. */
  BatchForm batchForm();

  /**
   * Reads committed batches, from the one that holds an offset, or the next behind it; the first
   * one is whole whatever its size, the last one may be cut off. Empty where there is nothing.
   *
   * @return memory of the caller's own
   */
  CompletionStage<ByteBuffer> read(long offset, int maxBytes);

  /** As {@link #read}, with the batches that are written here and not committed yet. */
  default CompletionStage<ByteBuffer> readUncommitted(long offset, int maxBytes) {
    return read(offset, maxBytes);
  }

  /**
   * Appends a batch; completes with the offset of its first record when all of it is committed.
   * Fails with {@link RefusedException}, which says what the askers are told; nothing is appended
   * then. Batches that are appended while others are not committed yet are committed behind them,
   * and fail when one of those does.
   *
   * @param batch the log's own from now on
   */
  CompletionStage<Long> append(ByteBuffer batch);

  /** Likewise, a batch with nothing but the marker of a transaction's end. */
  CompletionStage<Long> append(TransactionMarker marker);

  /**
   * What batches are to be like.
   *
   * @param maxBytes the largest batch, before it is compressed
   */
  record BatchForm(int maxBytes, CompressionType compression, RecordDialect dialect) {}
}
