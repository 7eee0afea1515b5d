package io.barnabas.log.write;

import io.barnabas.log.LogConfig;
import io.barnabas.record.BatchChecker;
import io.barnabas.record.BatchRule;
import io.barnabas.record.CompressionType;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.InvalidBatchException.Reason;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.RecordLimits;
import io.barnabas.record.RecordValidator;
import io.barnabas.record.TimestampType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks whether a topic takes what a client sends: header, checksum and every record. */
final class AppendCheck {
  /** Bounds the time that one batch takes to decompress; memory does not depend on it. */
  private static final int MAX_EXPANDED_BYTES = 1 << 30;

  private final LogConfig config;
  private final RecordLimits limits;
  private final long maxGrowthBytes;

  /**
   * Checks at a wall-clock time. A batch may grow only so much in the topic's codec, on the heap.
   */
  AppendCheck(LogConfig config, long nowMs, long maxGrowthBytes) {
    this.config = config;
    this.maxGrowthBytes = maxGrowthBytes;
    LogConfig.Messages messages = config.messages();
    boolean keepsTime = messages.timestampType() == TimestampType.CREATE_TIME;
    limits =
        new RecordLimits(
            config.retention().compact()
                && config.compaction() instanceof LogConfig.Compaction.ByKey,
            keepsTime ? nowMs - messages.timestampBeforeMaxMs() : Long.MIN_VALUE,
            keepsTime ? saturatedAdd(nowMs, messages.timestampAfterMaxMs()) : Long.MAX_VALUE,
            MAX_EXPANDED_BYTES,
            messages.maxDecompressedBytes());
  }

  /**
   * Checks batches that lie end to end. There is more than one only where older message formats
   * were converted; those have no producer id.
   *
   * @return the batches as they are to be appended
   * @throws InvalidBatchException if they are not to be appended
   */
  ByteBuffer check(ByteBuffer batches) {
    return check(batches, null);
  }

  ByteBuffer check(ByteBuffer batches, @Nullable BatchRule rule) {
    List<ByteBuffer> checked = new ArrayList<>(1);
    for (RecordBatch batch : RecordBatches.whole(batches)) {
      boolean isOnly = batch.sizeBytes() == batches.remaining();
      require(isOnly || !batch.hasProducerId(), "more than one batch of an idempotent producer");
      checked.add(checkOne(isOnly ? batches : batch.bytes(), rule));
    }
    require(!checked.isEmpty(), "no batch where there must be one");
    return checked.size() == 1 ? checked.getFirst() : join(checked);
  }

  private ByteBuffer checkOne(ByteBuffer bytes, @Nullable BatchRule rule) {
    LogConfig.Messages messages = config.messages();
    RecordBatch batch = BatchChecker.checkProduced(bytes, messages.maxBytes());
    CompressionType codec =
        Objects.requireNonNullElse(messages.compressionType(), batch.compression());
    int maxBytes = (int) Math.min(messages.maxBytes(), batch.sizeBytes() + maxGrowthBytes);
    ByteBuffer valid =
        RecordValidator.validate(batch, limits, rule)
            .corrected(codec, messages.compressionLevel(), maxBytes);
    return rule == null ? valid : rule.stored(valid);
  }

  private static ByteBuffer join(List<ByteBuffer> parts) {
    ByteBuffer joined = ByteBuffer.allocate(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    parts.forEach(part -> joined.put(part.duplicate()));
    return joined.flip();
  }

  private static void require(boolean condition, String complaint) {
    if (!condition) {
      throw new InvalidBatchException(Reason.INVALID_RECORD, complaint);
    }
  }

  private static long saturatedAdd(long nowMs, long ms) {
    return ms > Long.MAX_VALUE - nowMs ? Long.MAX_VALUE : nowMs + ms;
  }
}
