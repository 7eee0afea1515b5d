package io.barnabas.record.legacy;

import static io.barnabas.record.InvalidBatchException.require;

import io.barnabas.record.BatchChecker;
import io.barnabas.record.CompressionType;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.InvalidBatchException.Reason;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordInput;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/** Scans a message of format v0 or v1: the message itself, or those in a compressed wrapper. */
final class LegacyScanner extends RecordScanner {
  private static final int COMPRESSION_MASK = 0x07;

  private final RecordBatch outer;
  private final long maxExpandedBytes;
  private final CRC32 crc = new CRC32();
  private final Consumer<ByteBuffer> checksum = crc::update;
  private final ByteBuffer noHeaders = ByteBuffer.allocate(1);
  private OptionalLong baseOffset = OptionalLong.empty();
  private long storedOffset;
  private long timestampMs;

  LegacyScanner(RecordBatch outer, long maxExpandedBytes) {
    super(open(outer, maxExpandedBytes));
    this.outer = outer;
    this.maxExpandedBytes = maxExpandedBytes;
  }

  private static RecordInput open(RecordBatch message, long maxExpandedBytes) {
    require(message.isLegacy(), "not a message of format v0 or v1");
    BatchChecker.checkCrc(message);
    CompressionType compression = message.compression();
    ByteBuffer packed =
        switch (compression) {
          case NONE -> message.bytes();
          case GZIP, SNAPPY -> valueOf(message);
          case LZ4 ->
              message.magic() == LegacyLayout.MAGIC_V0
                  ? Lz4V0Frame.mended(valueOf(message))
                  : valueOf(message);
          case ZSTD ->
              throw new InvalidBatchException(
                  Reason.UNSUPPORTED_COMPRESSION_TYPE, "the old message formats have no zstd");
        };
    return new RecordInput(compression, packed, maxExpandedBytes);
  }

  private static ByteBuffer valueOf(RecordBatch wrapper) {
    ByteBuffer bytes = wrapper.bytes().position(LegacyLayout.keyOffset(wrapper.magic()));
    int keyBytes = Math.max(0, bytes.getInt());
    require(keyBytes <= bytes.remaining() - Integer.BYTES, "a message is shorter than its fields");
    int valueBytes = bytes.position(bytes.position() + keyBytes).getInt();
    require(valueBytes >= 0, "a compressed message without a value");
    require(valueBytes == bytes.remaining(), "a message's size disagrees with its fields");
    return bytes.slice();
  }

  @Override
  public boolean next() {
    in.mark();
    if (in.isAtEnd()) {
      require(in.position() > 0, "a compressed message with nothing in it");
      return false;
    }
    storedOffset = in.readFixed(Long.BYTES);
    long end = readInt() + in.position();
    int storedCrc = readInt();
    long start = in.position();
    readFields(end);
    crc.reset();
    in.copy(start, (int) (end - start), checksum);
    if ((int) crc.getValue() != storedCrc) {
      throw new InvalidBatchException(
          Reason.CORRUPT_MESSAGE, "the checksum of a message in " + outer + " does not match");
    }
    return true;
  }

  private void readFields(long end) {
    require(in.readByte() == outer.magic(), "a message in a wrapper of another format");
    require(
        (in.readByte() & COMPRESSION_MASK) == 0,
        "a compressed message within a compressed message");
    timestampMs =
        outer.magic() == LegacyLayout.MAGIC_V0
            ? RecordBatch.NO_TIMESTAMP
            : in.readFixed(Long.BYTES);
    skipKey(readInt(), end);
    skipValue(readInt(), end);
    require(in.position() == end, "a message's size disagrees with its fields");
  }

  private int readInt() {
    return (int) in.readFixed(Integer.BYTES);
  }

  /** Offsets inside a v1 wrapper are relative; the wrapper has the last message's offset. */
  @Override
  public long offset() {
    if (outer.magic() == LegacyLayout.MAGIC_V0 || !outer.isCompressed()) {
      return storedOffset;
    }
    if (baseOffset.isEmpty()) {
      baseOffset = OptionalLong.of(outer.lastOffset() - lastStoredOffset());
    }
    return baseOffset.getAsLong() + storedOffset;
  }

  private long lastStoredOffset() {
    try (LegacyScanner ahead = new LegacyScanner(outer, maxExpandedBytes)) {
      long last = 0;
      while (ahead.next()) {
        last = ahead.storedOffset;
      }
      return last;
    }
  }

  @Override
  public long timestampMs() {
    return outer.timestampType() == TimestampType.LOG_APPEND_TIME
        ? outer.maxTimestamp()
        : timestampMs;
  }

  @Override
  protected int headersBytes() {
    return noHeaders.capacity();
  }

  @Override
  protected void copyHeaders(Consumer<ByteBuffer> sink) {
    sink.accept(noHeaders.clear());
  }
}
