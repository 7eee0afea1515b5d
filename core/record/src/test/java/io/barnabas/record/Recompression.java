package io.barnabas.record;

import java.nio.ByteBuffer;

/**
 * Changes the codec of a batch, for topics whose {@code compression.type} is not the producer's.
 */
final class Recompression {
  private Recompression() {}

  /**
   * A copy of the v2 batch with the same records, offsets and producer in another codec.
   *
   * @param maxExpandedBytes what the records may come to when decompressed
   * @throws InvalidBatchException if the records cannot be decompressed within that
   */
  static ByteBuffer recompress(
      RecordBatch batch, CompressionType compression, int level, int maxExpandedBytes) {
    GrowingBuffer target = new GrowingBuffer(batch.sizeBytes(), GrowingBuffer.UNBOUNDED);
    try (RecordScanner records = batch.scan(maxExpandedBytes);
        BatchRewriter rewriter = new BatchRewriter(batch, compression, level, target)) {
      while (records.next()) {
        rewriter.add(records);
      }
      return rewriter.finish();
    }
  }
}
