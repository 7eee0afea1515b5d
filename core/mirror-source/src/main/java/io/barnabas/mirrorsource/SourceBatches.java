package io.barnabas.mirrorsource;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.CompactedBatch;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;
import io.barnabas.replication.FetchedBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Converts a source's batches for the local log. Batches that need no change are not copied. */
public final class SourceBatches {
  /** Gaps are limited because every 2^31 offsets need their own segment until they are deleted. */
  static final long MAX_GAP = 1L << 43;

  private SourceBatches() {}

  /** Converts v0 and v1 messages, which have no field for the leader epoch. */
  public static RecordBatch asV2(RecordBatch batch) {
    return batch.isLegacy() ? part(batch, Long.MIN_VALUE, Long.MAX_VALUE).orElseThrow() : batch;
  }

  /**
   * Returns a v0 or v1 message's records in an offset range as a v2 batch, or empty if the range
   * has none.
   */
  static Optional<RecordBatch> part(RecordBatch message, long fromOffset, long toOffset) {
    BatchChecker.checkCrc(message);
    BitSet kept = new BitSet();
    try (RecordScanner records = LegacyMessages.scanAnyFormat(message, Integer.MAX_VALUE)) {
      for (int index = 0; records.next(); index++) {
        kept.set(index, records.offset() >= fromOffset && records.offset() < toOffset);
      }
    }
    if (kept.isEmpty()) {
      return Optional.empty();
    }
    try (RecordScanner records = LegacyMessages.scanAnyFormat(message, Integer.MAX_VALUE)) {
      ByteBuffer bytes =
          CompactedBatch.keeping(
              message,
              records,
              kept,
              OptionalLong.empty(),
              Math.min(toOffset - 1, message.lastOffset()));
      return Optional.of(RecordBatch.at(bytes, bytes.position()));
    }
  }

  /**
   * Fills the offsets below the source's log start with empty batches, because a leader never
   * resets its log. Also fills any gap too wide for a segment's index.
   *
   * @param markers placed at the first of the filled offsets
   * @param batches v2 batches at or after the log end offset
   * @param firstOffset the source's log start offset, or the base offset of the batch that contains
   *     it
   */
  static ByteBuffer bridged(
      List<RecordBatch> markers, List<RecordBatch> batches, long endOffset, long firstOffset) {
    List<RecordBatch> all = new ArrayList<>(batches.size());
    for (RecordBatch marker : markers) {
      marker.assignOffset(endOffset + all.size());
      all.add(marker);
    }
    bridge(endOffset + all.size(), firstOffset, all);
    long nextOffset = Math.max(endOffset, firstOffset);
    for (RecordBatch batch : batches) {
      if (batch.baseOffset() - nextOffset >= FetchedBatches.MAX_SPAN) {
        bridge(nextOffset, batch.baseOffset(), all);
      }
      all.add(batch);
      nextOffset = batch.nextOffset();
    }
    return join(all);
  }

  private static void bridge(long fromOffset, long toOffset, List<RecordBatch> out) {
    if (toOffset - fromOffset > MAX_GAP) {
      throw new RefusedException(
          ErrorCode.OFFSET_OUT_OF_RANGE,
          "the source's offsets jump from %d to %d, by more than 2^43"
              .formatted(fromOffset, toOffset));
    }
    for (long base = fromOffset; base < toOffset; base += FetchedBatches.MAX_SPAN) {
      long lastOffset = Math.min(toOffset, base + FetchedBatches.MAX_SPAN) - 1;
      out.add(
          RecordBatch.at(
              new RecordBatchBuilder()
                  .baseOffset(base)
                  .endingAt(lastOffset, RecordBatch.NO_TIMESTAMP)
                  .build(),
              0));
    }
  }

  static boolean isBridge(RecordBatch batch) {
    return batch.recordCount() == 0 && !batch.hasProducerId() && batch.maxTimestamp() < 0;
  }

  static boolean lacksRecords(RecordBatch batch) {
    return batch.recordCount() <= batch.lastOffsetDelta();
  }

  @SuppressWarnings("ReferenceEquality") // batches in the same buffer are contiguous
  private static ByteBuffer join(List<RecordBatch> batches) {
    int sizeBytes = batches.stream().mapToInt(RecordBatch::sizeBytes).sum();
    if (sizeBytes > 0
        && batches.stream().allMatch(it -> it.buffer() == batches.getFirst().buffer())) {
      return batches.getFirst().buffer().slice(batches.getFirst().position(), sizeBytes);
    }
    ByteBuffer joined = ByteBuffer.allocate(sizeBytes);
    batches.forEach(it -> joined.put(it.bytes()));
    return joined.flip();
  }
}
