package io.barnabas.record;

import static io.barnabas.record.InvalidBatchException.require;

import io.barnabas.protocol.primitive.Varint;
import java.nio.ByteBuffer;

/** Streams scanned records into a new v2 batch. Use it once. */
public final class BatchRewriter implements AutoCloseable {
  /** The maximum encoded size of a record's length, attributes, two deltas and key length. */
  private static final int MAX_PREFIX_BYTES = 5 + 1 + 10 + 5 + 5;

  private final RecordBatch header;
  private final CompressionType compression;
  private final GrowingBuffer target;
  private final RecordOutput out;
  private long baseTimestampMs;
  private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
  private int lastOffsetDelta;
  private int count;

  /**
   * Starts a batch.
   *
   * @param header a v2 batch that supplies the offsets, producer, flags, append time and delete
   *     horizon
   * @param target an empty buffer, whose size limit applies to the new batch
   */
  public BatchRewriter(
      RecordBatch header, CompressionType compression, int level, GrowingBuffer target) {
    this.header = header;
    this.compression = compression;
    this.target = target;
    baseTimestampMs = header.baseTimestamp();
    lastOffsetDelta = header.lastOffsetDelta();
    target.write(header.bytes().limit(RecordBatch.HEADER_BYTES));
    out = new RecordOutput(compression, level, target);
  }

  /** Adds the remaining records with consecutive offsets. */
  public void addRenumbered(RecordScanner records) {
    while (records.next()) {
      add(records, count);
    }
  }

  /** Adds the scanner's current record at its own offset. */
  void add(RecordScanner record) {
    add(record, Math.toIntExact(record.offset() - header.baseOffset()));
  }

  private void add(RecordScanner record, int offsetDelta) {
    if (count == 0 && !header.hasDeleteHorizon()) {
      baseTimestampMs = record.timestampMs();
    }
    count++;
    maxTimestampMs = Math.max(maxTimestampMs, record.timestampMs());
    lastOffsetDelta = Math.max(lastOffsetDelta, offsetDelta);
    writePrefix(record, record.timestampMs() - baseTimestampMs, offsetDelta);
    record.copyKey(out);
    Varint.writeSigned(out.room(MAX_PREFIX_BYTES), record.valueBytes());
    record.copyValue(out);
    record.copyHeaders(out);
  }

  private void writePrefix(RecordScanner record, long timestampDelta, int offsetDelta) {
    long sizeBytes =
        sizeOfField(record.keyBytes()) + sizeOfField(record.valueBytes()) + record.headersBytes();
    sizeBytes += 1 + Varint.sizeOfSignedLong(timestampDelta) + Varint.sizeOfSigned(offsetDelta);
    require(sizeBytes <= Integer.MAX_VALUE, "a record of more than 2 GiB");
    ByteBuffer prefix = out.room(MAX_PREFIX_BYTES);
    Varint.writeSigned(prefix, (int) sizeBytes);
    prefix.put((byte) 0);
    Varint.writeSignedLong(prefix, timestampDelta);
    Varint.writeSigned(prefix, offsetDelta);
    Varint.writeSigned(prefix, record.keyBytes());
  }

  private static long sizeOfField(int length) {
    return Varint.sizeOfSigned(length) + Math.max(0L, length);
  }

  /** The finished batch, from position 0 to the limit. */
  public ByteBuffer finish() {
    out.close();
    ByteBuffer batch = target.written();
    int flags = header.attributes() & ~RecordBatch.COMPRESSION_MASK;
    batch.putInt(RecordBatch.LENGTH_OFFSET, batch.limit() - RecordBatch.LOG_OVERHEAD_BYTES);
    batch.putShort(RecordBatch.ATTRIBUTES_OFFSET, (short) (flags | compression.id()));
    batch.putInt(RecordBatch.LAST_OFFSET_DELTA_OFFSET, lastOffsetDelta);
    batch.putLong(RecordBatch.BASE_TIMESTAMP_OFFSET, baseTimestampMs);
    batch.putInt(RecordBatch.RECORD_COUNT_OFFSET, count);
    RecordBatch.at(batch, 0).setMaxTimestamp(count == 0 ? header.maxTimestamp() : maxTimestampMs);
    return batch;
  }

  @Override
  public void close() {
    out.close();
  }
}
