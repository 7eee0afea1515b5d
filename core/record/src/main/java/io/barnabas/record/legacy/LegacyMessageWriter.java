package io.barnabas.record.legacy;

import io.barnabas.record.CompressionType;
import io.barnabas.record.GrowingBuffer;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordOutput;
import io.barnabas.record.RecordScanner;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/** Streams the records of one batch into messages of an old format; headers are dropped. */
final class LegacyMessageWriter {
  private final byte magic;
  private final int timestampFlag;
  private final GrowingBuffer out;
  private final long fullBytes;
  private final CRC32 crc = new CRC32();
  private final Consumer<ByteBuffer> checksum = crc::update;
  private final ByteBuffer fields = ByteBuffer.allocate(2 + Long.BYTES + Integer.BYTES);
  private long lastOffset;
  private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;

  /**
   * @param appendTime whether the leader set the timestamps; only v1 can say so
   * @param fullBytes no further record is written once the output has this size
   */
  LegacyMessageWriter(byte magic, boolean appendTime, GrowingBuffer out, long fullBytes) {
    this.fullBytes = fullBytes;
    this.magic = magic;
    this.timestampFlag =
        appendTime && magic == LegacyLayout.MAGIC_V1 ? LegacyLayout.LOG_APPEND_TIME_FLAG : 0;
    this.out = out;
  }

  /** Writes the scanner's current record and those that follow; in one wrapper if compressed. */
  void write(RecordScanner records, CompressionType compression) {
    if (compression == CompressionType.NONE) {
      writeMessages(records, 0, out::write);
      return;
    }
    int start = out.sizeBytes();
    out.write(ByteBuffer.allocate(RecordBatch.minSizeBytes(magic)));
    try (RecordOutput packed = new RecordOutput(compression, compression.defaultLevel(), out)) {
      writeMessages(records, magic == LegacyLayout.MAGIC_V0 ? 0 : records.offset(), packed);
    }
    completeWrapper(out.written().position(start).slice(), compression);
  }

  /** The offset of the last record written. */
  long lastOffset() {
    return lastOffset;
  }

  private void writeMessages(RecordScanner record, long baseOffset, Consumer<ByteBuffer> sink) {
    int overheadBytes = RecordBatch.minSizeBytes(magic) - RecordBatch.LOG_OVERHEAD_BYTES;
    do {
      lastOffset = record.offset();
      maxTimestampMs = Math.max(maxTimestampMs, record.timestampMs());
      crc.reset();
      writeBody(record, checksum);
      int sizeBytes =
          overheadBytes + Math.max(0, record.keyBytes()) + Math.max(0, record.valueBytes());
      sink.accept(fields.clear().putLong(lastOffset - baseOffset).putInt(sizeBytes).flip());
      sink.accept(fields.clear().putInt((int) crc.getValue()).flip());
      writeBody(record, sink);
    } while (out.sizeBytes() < fullBytes && record.next());
  }

  /** What the checksum covers. */
  private void writeBody(RecordScanner record, Consumer<ByteBuffer> sink) {
    sink.accept(beforeKey(CompressionType.NONE, record.timestampMs(), record.keyBytes()));
    record.copyKey(sink);
    sink.accept(fields.clear().putInt(record.valueBytes()).flip());
    record.copyValue(sink);
  }

  private ByteBuffer beforeKey(CompressionType compression, long timestampMs, int keyBytes) {
    fields.clear().put(magic).put((byte) (compression.id() | timestampFlag));
    if (magic == LegacyLayout.MAGIC_V1) {
      fields.putLong(timestampMs);
    }
    return fields.putInt(keyBytes).flip();
  }

  private void completeWrapper(ByteBuffer wrapper, CompressionType compression) {
    wrapper.putLong(lastOffset).putInt(wrapper.limit() - RecordBatch.LOG_OVERHEAD_BYTES).putInt(0);
    wrapper.put(beforeKey(compression, maxTimestampMs, -1));
    wrapper.putInt(wrapper.remaining() - Integer.BYTES);
    if (compression == CompressionType.LZ4 && magic == LegacyLayout.MAGIC_V0) {
      Lz4V0Frame.breakChecksum(wrapper.slice());
    }
    crc.reset();
    crc.update(wrapper.position(LegacyLayout.MAGIC_OFFSET));
    wrapper.putInt(LegacyLayout.CRC_OFFSET, (int) crc.getValue());
  }
}
