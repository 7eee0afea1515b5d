package io.barnabas.record;

import static io.barnabas.record.InvalidBatchException.require;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;

/**
 * A batch with fewer records than it had. What readers and recovery rely on stays: base and last
 * offset, leader epoch, producer and sequence numbers, codec, and the kind of timestamps.
 */
public final class CompactedBatch {
  private CompactedBatch() {}

  /**
   * The batch with some of its records. A message of an old format becomes a v2 batch.
   *
   * @param kept records of the batch, in its order, at least one
   * @param deleteHorizonMs from when its tombstones may go (KIP-534), if it has any
   */
  public static ByteBuffer keeping(
      RecordBatch batch, List<Record> kept, OptionalLong deleteHorizonMs) {
    CompressionType codec = batch.compression();
    boolean isLegacy = batch.magic() < RecordBatch.MAGIC_V2;
    long baseOffset = isLegacy ? kept.getFirst().offset() : batch.baseOffset();
    RecordBatchBuilder builder = copyHeader(batch, codec, baseOffset, RecordBatch.NO_TIMESTAMP);
    deleteHorizonMs.ifPresent(builder::deleteHorizon);
    kept.forEach(builder::add);
    return builder.build();
  }

  /**
   * As {@link #keeping(RecordBatch, List, OptionalLong)}, without holding a record in memory.
   *
   * @param records of the batch, before the first
   * @param kept indexes in the batch, at least one
   * @throws InvalidBatchException if the result is much larger than the batch: its producer may
   *     have compressed with a far larger window
   */
  public static ByteBuffer keeping(
      RecordBatch batch, RecordScanner records, BitSet kept, OptionalLong deleteHorizonMs) {
    return keeping(batch, records, kept, deleteHorizonMs, batch.lastOffset());
  }

  /** With another last offset, which must not be below that of a kept record. */
  public static ByteBuffer keeping(
      RecordBatch batch,
      RecordScanner records,
      BitSet kept,
      OptionalLong deleteHorizonMs,
      long lastOffset) {
    int first = kept.nextSetBit(0);
    for (int i = 0; i <= first; i++) {
      require(records.next(), "fewer records than are to be kept");
    }
    long baseOffset = batch.isLegacy() ? records.offset() : batch.baseOffset();
    RecordBatchBuilder header =
        copyHeader(batch, CompressionType.NONE, baseOffset, RecordBatch.NO_TIMESTAMP)
            .endingAt(lastOffset, RecordBatch.NO_TIMESTAMP);
    deleteHorizonMs.ifPresent(header::deleteHorizon);
    CompressionType codec = batch.compression();
    long keptBytes =
        batch.sizeBytes() * (kept.cardinality() + 1L) / Math.max(1, batch.recordCount());
    GrowingBuffer target =
        GrowingBuffer.forRewriting(batch.sizeBytes(), Math.min(batch.sizeBytes(), keptBytes));
    try (BatchRewriter rewriter =
        new BatchRewriter(RecordBatch.at(header.build(), 0), codec, codec.defaultLevel(), target)) {
      rewriter.add(records);
      for (int i = first + 1; i < kept.length() && records.next(); i++) {
        if (kept.get(i)) {
          rewriter.add(records);
        }
      }
      return rewriter.finish();
    }
  }

  /** The batch without records: what is left of the last batch of a producer. */
  public static ByteBuffer emptied(RecordBatch batch) {
    return copyHeader(batch, CompressionType.NONE, batch.baseOffset(), batch.maxTimestamp())
        .build();
  }

  private static RecordBatchBuilder copyHeader(
      RecordBatch batch, CompressionType codec, long baseOffset, long maxTimestampMs) {
    RecordBatchBuilder builder =
        new RecordBatchBuilder(codec, codec.defaultLevel())
            .baseOffset(baseOffset)
            .partitionLeaderEpoch(batch.partitionLeaderEpoch())
            .producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence())
            .endingAt(batch.lastOffset(), maxTimestampMs);
    if (batch.isTransactional()) {
      builder.transactional();
    }
    if (batch.isControl()) {
      builder.control();
    }
    if (batch.timestampType() == TimestampType.LOG_APPEND_TIME) {
      builder.logAppendTime(batch.maxTimestamp());
    }
    return builder;
  }
}
