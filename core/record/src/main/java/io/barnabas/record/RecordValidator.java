package io.barnabas.record;

import static io.barnabas.record.InvalidBatchException.require;

import io.barnabas.record.InvalidBatchException.Defect;
import io.barnabas.record.InvalidBatchException.Reason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Validates every record of a produced batch, as Kafka's {@code LogValidator} does. */
public final class RecordValidator {
  /** The maximum number of a batch's invalid records that a response lists. */
  private static final int MAX_RECORD_ERRORS = 1000;

  private final RecordBatch batch;
  private final RecordLimits limits;
  private final List<InvalidBatchException.RecordError> errors = new ArrayList<>(0);
  private Reason reason = Reason.INVALID_RECORD;
  private Defect defect = Defect.OTHER;
  private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
  private boolean consecutive = true;

  private RecordValidator(RecordBatch batch, RecordLimits limits) {
    this.batch = batch;
    this.limits = limits;
  }

  /**
   * Validates the records of a v2 batch whose header was already checked.
   *
   * @throws InvalidBatchException if a record is malformed or exceeds the limits
   */
  public static RecordValidator validate(RecordBatch batch, RecordLimits limits) {
    return validate(batch, limits, null);
  }

  /** Validates the records, and also passes each record to the rule. */
  public static RecordValidator validate(
      RecordBatch batch, RecordLimits limits, @Nullable BatchRule rule) {
    batch.requireV2();
    RecordValidator validator = new RecordValidator(batch, limits);
    if (rule != null) {
      rule.onBatch(batch);
    }
    validator.scan(rule);
    return validator;
  }

  private void scan(@Nullable BatchRule rule) {
    boolean hasCreateTime = batch.timestampType() == TimestampType.CREATE_TIME;
    int maxRecordBytes = batch.isCompressed() ? limits.maxRecordBytes() : Integer.MAX_VALUE;
    long baseOffset = batch.baseOffset();
    try (V2Scanner record = new V2Scanner(batch, limits.maxExpandedBytes(), maxRecordBytes)) {
      for (int index = 0; record.next(); index++) {
        consecutive &= record.offset() == baseOffset + index;
        maxTimestampMs = Math.max(maxTimestampMs, record.timestampMs());
        if (limits.keyRequired() && record.keyBytes() < 0) {
          defect = Defect.NO_KEY;
          reject(index, () -> "a compacted topic takes no null key");
        } else if (hasCreateTime && !limits.allowsTimestamp(record.timestampMs())) {
          reason = Reason.INVALID_TIMESTAMP;
          reject(index, () -> outOfBounds(record.timestampMs()));
        } else if (rule != null) {
          rule.check(index, record);
        }
      }
    }
    if (!errors.isEmpty()) {
      throw new InvalidBatchException(reason, errors).countedAs(defect);
    }
  }

  private void reject(int index, Supplier<String> message) {
    if (errors.size() < MAX_RECORD_ERRORS) {
      errors.add(new InvalidBatchException.RecordError(index, message.get()));
    }
  }

  private String outOfBounds(long timestampMs) {
    return "the timestamp %d is out of bounds [%d, %d]"
        .formatted(timestampMs, limits.minTimestampMs(), limits.maxTimestampMs());
  }

  void requireConsecutiveOffsets() {
    require(
        consecutive, Defect.OFFSET_OR_SEQUENCE, "the offsets of the records are not consecutive");
  }

  /**
   * Returns the batch as the log should store it: in the given codec, with consecutive offsets and
   * the true maximum timestamp. The batch is corrected in place if possible.
   *
   * @throws InvalidBatchException if the batch grows beyond {@code maxBatchBytes} or, as in Kafka,
   *     if it has wrong offsets and is already compressed with the given codec
   */
  public ByteBuffer corrected(CompressionType codec, int level, int maxBatchBytes) {
    if (codec != batch.compression() || (!consecutive && !batch.isCompressed())) {
      return rewritten(codec, level, maxBatchBytes);
    }
    requireConsecutiveOffsets();
    if (batch.maxTimestamp() != maxTimestampMs) {
      batch.setMaxTimestamp(maxTimestampMs);
    }
    return batch.bytes();
  }

  private ByteBuffer rewritten(CompressionType codec, int level, int maxBatchBytes) {
    GrowingBuffer target = new GrowingBuffer(batch.sizeBytes(), maxBatchBytes);
    try (RecordScanner records = batch.scan(limits.maxExpandedBytes());
        BatchRewriter rewriter = new BatchRewriter(batch, codec, level, target)) {
      rewriter.addRenumbered(records);
      return rewriter.finish();
    } catch (InvalidBatchException outgrown) {
      throw new InvalidBatchException(
          outgrown.reason(),
          "the batch grows beyond %d bytes in the topic's codec. Set compression.type=producer, or raise max.message.bytes and the broker's heap"
              .formatted(maxBatchBytes),
          outgrown);
    }
  }
}
