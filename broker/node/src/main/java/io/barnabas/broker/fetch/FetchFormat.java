package io.barnabas.broker.fetch;

import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.record.legacy.DownConversion;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The message format that a version of Fetch carries: as stored from version 4 on, v1 in 2 and 3,
 * v0 before.
 */
final class FetchFormat {
  private static final short FIRST_VERSION_OF_V1 = 2;
  private static final short FIRST_VERSION_OF_V2 = 4;
  private static final short FIRST_VERSION_OF_STORAGE_ERROR = 6;
  private static final short FIRST_VERSION_OF_RACKS = 11;
  private static final short FIRST_FLEXIBLE_VERSION = 12;

  /** What the records of one batch may come to when they are unpacked for an old client. */
  static final int MAX_EXPANDED_BYTES = 128 << 20;

  private static final int MAX_CONVERTED_BYTES = 8 << 20;

  private static final Outbound NOTHING = Outbound.of(ByteBuffer.allocate(0));

  private final byte magic;
  private final ResourceBudget budget;
  private final short version;
  private long convertedBytes;

  FetchFormat(short version, ResourceBudget budget) {
    this.budget = budget;
    this.version = version;
    magic =
        version >= FIRST_VERSION_OF_V2
            ? RecordBatch.MAGIC_V2
            : (byte) (version >= FIRST_VERSION_OF_V1 ? 1 : 0);
  }

  boolean hasTaggedFields() {
    return version >= FIRST_FLEXIBLE_VERSION;
  }

  /** Whether batches are sent as they are. */
  boolean isAsStored() {
    return magic == RecordBatch.MAGIC_V2;
  }

  /**
   * Whether empty batches at the end of the log are sent, so that the consumer's lag can reach
   * zero. kafka-python 2.0, which stops at version 4, fails on them.
   */
  boolean takesEmptyEnd() {
    return version > FIRST_VERSION_OF_V2;
  }

  /** Whether a consumer says where it is, and can be sent to a replica that is nearer (KIP-392). */
  boolean namesRack() {
    return version >= FIRST_VERSION_OF_RACKS;
  }

  /** Consumers that do not know KAFKA_STORAGE_ERROR would give up on it. */
  ErrorCode told(ErrorCode error) {
    return error == ErrorCode.KAFKA_STORAGE_ERROR && version < FIRST_VERSION_OF_STORAGE_ERROR
        ? ErrorCode.NOT_LEADER_OR_FOLLOWER
        : error;
  }

  /** How much may be answered at once. What is to be converted is on the heap. */
  int limit(int maxBytes) {
    int converted = Math.clamp(budget.perShard(Share.DECOMPRESSION) / 4, 1, MAX_CONVERTED_BYTES);
    return isAsStored() ? maxBytes : Math.min(maxBytes, converted);
  }

  /** The largest batch that is converted, as stored: decompression streams. */
  int maxBatchBytes() {
    return Math.clamp(budget.largestItem(Share.DECOMPRESSION), 1, MAX_EXPANDED_BYTES);
  }

  static Outbound nothing() {
    return NOTHING;
  }

  /**
   * The batches as this version has them.
   *
   * @param fromOffset where the client wants to go on reading
   * @throws io.barnabas.record.InvalidBatchException if they have no form in an old format
   */
  Outbound encode(Outbound.Piece batches, long fromOffset, ShardMetrics metrics) {
    if (isAsStored()) {
      return new Outbound(List.of(batches));
    }
    if (convertedBytes > limit(Integer.MAX_VALUE)) {
      // Records grow as they are converted; the other partitions wait for the next fetch.
      return NOTHING;
    }
    long startNs = metrics.nowNs();
    ByteBuffer stored = new Outbound(List.of(batches)).bytes();
    DownConversion conversion = new DownConversion(magic, stored.remaining(), MAX_EXPANDED_BYTES);
    DownConversion.Converted converted = conversion.convert(stored.duplicate(), fromOffset);
    ByteBuffer messages = converted.messages();
    convertedBytes += messages.remaining();
    metrics.onFetchConverted(recordsIn(stored, converted.nextOffset()), startNs);
    return Outbound.of(messages);
  }

  private static long recordsIn(ByteBuffer stored, long endOffset) {
    long records = 0;
    for (RecordBatch batch : RecordBatches.withPartialTail(stored)) {
      if (batch.magic() == RecordBatch.MAGIC_V2
          && !batch.isControl()
          && batch.baseOffset() < endOffset) {
        records += batch.recordCount();
      }
    }
    return records;
  }
}
