package io.barnabas.record.legacy;

import io.barnabas.record.CompressionType;
import io.barnabas.record.GrowingBuffer;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.InvalidBatchException.Reason;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.TimestampType;
import java.nio.ByteBuffer;

/**
 * Turns what the log holds into what a consumer of an old format understands. Offsets stay as they
 * are, so there may be gaps; headers, producers and control batches are dropped.
 */
public final class DownConversion {
  /**
   * Tiny compressed records grow many times over: beyond this the rest is left to the next fetch.
   */
  private static final long MAX_GROWTH_BYTES = 8 << 20;

  private final byte magic;
  private final int maxBytes;
  private final int maxExpandedBytes;

  /**
   * What became of the batches.
   *
   * @param messages in the old format, from position 0 to the limit; may be empty
   * @param isEmpty true if none of the batches had anything for the consumer, who is stuck unless
   *     the read goes on at {@code nextOffset}
   * @param nextOffset the offset after the last batch or record that was looked at
   */
  public record Converted(ByteBuffer messages, boolean isEmpty, long nextOffset) {}

  /**
   * Converts to one format, within bounds.
   *
   * @param magic of the messages wanted, 0 or 1
   * @param maxBytes after which no further batch is converted; the first that has something for the
   *     consumer always is, whatever its size
   * @param maxExpandedBytes what the records of a batch may come to when decompressed
   */
  public DownConversion(byte magic, int maxBytes, int maxExpandedBytes) {
    if (magic != LegacyLayout.MAGIC_V0 && magic != LegacyLayout.MAGIC_V1) {
      throw new IllegalArgumentException("not an old message format: " + magic);
    }
    this.magic = magic;
    this.maxBytes = maxBytes;
    this.maxExpandedBytes = maxExpandedBytes;
  }

  /**
   * Converts the batches between the buffer's position and its limit, the last of which may be cut
   * off. Records before the given offset are left out.
   *
   * @throws InvalidBatchException if a batch is malformed; with the reason {@link
   *     Reason#UNSUPPORTED_COMPRESSION_TYPE} if the first one for the consumer is compressed with
   *     zstd, which no old format has
   */
  public Converted convert(ByteBuffer batches, long fromOffset) {
    GrowingBuffer out = GrowingBuffer.forRewriting(batches.remaining());
    long fullBytes = batches.remaining() + MAX_GROWTH_BYTES;
    long nextOffset = fromOffset;
    for (RecordBatch batch : RecordBatches.withPartialTail(batches)) {
      boolean hasMessages = out.sizeBytes() > 0;
      if (hasMessages && (out.sizeBytes() >= Math.min(maxBytes, fullBytes) || isZstd(batch))) {
        break;
      }
      nextOffset = Math.max(nextOffset, convert(batch, fromOffset, out, fullBytes));
    }
    return new Converted(out.written(), out.sizeBytes() == 0, nextOffset);
  }

  /** Returns the offset at which to go on. */
  private long convert(RecordBatch batch, long fromOffset, GrowingBuffer out, long fullBytes) {
    if (batch.isControl() || batch.lastOffset() < fromOffset) {
      return batch.nextOffset();
    }
    if (batch.magic() <= magic) {
      out.write(batch.bytes());
      return batch.nextOffset();
    }
    if (isZstd(batch)) {
      throw new InvalidBatchException(
          Reason.UNSUPPORTED_COMPRESSION_TYPE, "the old message formats have no zstd");
    }
    boolean appendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
    LegacyMessageWriter writer = new LegacyMessageWriter(magic, appendTime, out, fullBytes);
    try (RecordScanner records = LegacyMessages.scanAnyFormat(batch, maxExpandedBytes)) {
      if (seek(records, fromOffset)) {
        writer.write(records, batch.compression());
      }
    }
    return out.sizeBytes() < fullBytes ? batch.nextOffset() : writer.lastOffset() + 1;
  }

  private static boolean seek(RecordScanner records, long offset) {
    while (records.next()) {
      if (records.offset() >= offset) {
        return true;
      }
    }
    return false;
  }

  private static boolean isZstd(RecordBatch batch) {
    return batch.compression() == CompressionType.ZSTD;
  }
}
