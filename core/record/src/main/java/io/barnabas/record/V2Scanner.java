package io.barnabas.record;

import static io.barnabas.record.RecordInput.require;

import io.barnabas.protocol.primitive.Varint;
import io.barnabas.record.InvalidBatchException.Reason;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Scans the records of message format v2. */
final class V2Scanner extends RecordScanner {
  /** Larger headers are not searched, because compressed ones would have to be copied. */
  private static final int MAX_SEARCHED_BYTES = 4 << 20;

  private final long baseOffset;
  private final long baseTimestampMs;
  private final boolean hasAppendTime;
  private final int maxRecordBytes;
  private int left;
  private int offsetDelta;
  private long timestampDelta;
  private long headersStart;

  /**
   * @param maxRecordBytes the maximum size of a record, excluding its length field
   */
  V2Scanner(RecordBatch batch, long maxExpandedBytes, int maxRecordBytes) {
    super(new RecordInput(batch.compression(), batch.packedRecords(), maxExpandedBytes));
    this.maxRecordBytes = maxRecordBytes;
    baseOffset = batch.baseOffset();
    hasAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
    baseTimestampMs = hasAppendTime ? batch.maxTimestamp() : batch.baseTimestamp();
    left = batch.recordCount();
  }

  @Override
  public boolean next() {
    if (left <= 0) {
      require(left == 0, "a negative record count");
      require(in.isAtEnd(), "bytes are left after the last record");
      return false;
    }
    left--;
    in.mark();
    long end = readSize() + in.position();
    in.skip(1); // the record's attributes, of which none is in use
    timestampDelta = in.readVarlong();
    offsetDelta = in.readVarint();
    skipKey(in.readVarint(), end);
    skipValue(in.readVarint(), end);
    skipHeaders(end);
    require(in.position() == end, "a record's size disagrees with its fields");
    return true;
  }

  private int readSize() {
    int sizeBytes = in.readVarint();
    if (sizeBytes > maxRecordBytes) {
      throw new InvalidBatchException(
          Reason.INVALID_RECORD,
          "a record decompresses to %d bytes, max.decompressed.message.bytes is %d"
              .formatted(sizeBytes, maxRecordBytes));
    }
    return sizeBytes;
  }

  private void skipHeaders(long end) {
    headersStart = in.position();
    int count = in.readVarint();
    require(count >= 0, "a negative number of headers");
    for (int i = 0; i < count; i++) {
      require(skipField(in.readVarint(), end) >= 0, "a header without a key");
      skipField(in.readVarint(), end);
    }
  }

  @Override
  public long offset() {
    return baseOffset + offsetDelta;
  }

  @Override
  public long timestampMs() {
    return hasAppendTime ? baseTimestampMs : baseTimestampMs + timestampDelta;
  }

  @Override
  protected int headersBytes() {
    return (int) (in.position() - headersStart);
  }

  @Override
  protected void copyHeaders(Consumer<ByteBuffer> sink) {
    in.copy(headersStart, headersBytes(), sink);
  }

  @Override
  public void lastHeaders(byte[][] names, @Nullable ByteBuffer[] values) {
    super.lastHeaders(names, values);
    int bytes = headersBytes();
    if (bytes > 1 && bytes <= MAX_SEARCHED_BYTES) {
      search(in.slice(headersStart, bytes), names, values);
    }
  }

  private static void search(ByteBuffer headers, byte[][] names, @Nullable ByteBuffer[] values) {
    for (int count = Varint.readSigned(headers); count > 0; count--) {
      int nameBytes = Varint.readSigned(headers);
      int nameStart = headers.position();
      int valueBytes = Varint.readSigned(headers.position(nameStart + nameBytes));
      for (int i = 0; i < names.length; i++) {
        if (names[i].length == nameBytes && hasAt(headers, nameStart, names[i])) {
          values[i] = valueBytes < 0 ? null : headers.slice(headers.position(), valueBytes);
        }
      }
      headers.position(headers.position() + Math.max(0, valueBytes));
    }
  }

  private static boolean hasAt(ByteBuffer bytes, int start, byte[] name) {
    for (int i = name.length - 1; i >= 0; i--) {
      if (bytes.get(start + i) != name[i]) {
        return false;
      }
    }
    return true;
  }
}
