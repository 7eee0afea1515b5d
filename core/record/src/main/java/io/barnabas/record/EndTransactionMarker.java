package io.barnabas.record;

import io.barnabas.record.InvalidBatchException.Reason;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Says that a producer's transaction ended on this partition (KIP-98).
 *
 * @param committed false if it was aborted
 * @param coordinatorEpoch of the transaction coordinator that wrote the marker
 */
public record EndTransactionMarker(boolean committed, int coordinatorEpoch) {
  private static final short VALUE_VERSION = 0;
  private static final int VALUE_BYTES = 6;

  /** What the one record may come to when it is unpacked. */
  private static final int MAX_EXPANDED_BYTES = 1 << 10;

  /**
   * Reads the marker from a control record of type {@link ControlRecordType#COMMIT} or {@link
   * ControlRecordType#ABORT}.
   *
   * @throws InvalidBatchException if it is none
   */
  public static EndTransactionMarker of(Record record) {
    return of(record.key(), record.value());
  }

  /** Likewise, from the record's key and value. */
  public static EndTransactionMarker of(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
    ControlRecordType type = ControlRecordType.ofKey(key);
    boolean committed = type == ControlRecordType.COMMIT;
    if ((!committed && type != ControlRecordType.ABORT)
        || value == null
        || value.remaining() < VALUE_BYTES
        || value.getShort(value.position()) < VALUE_VERSION) {
      throw new InvalidBatchException(
          Reason.INVALID_RECORD, "not the marker of a transaction's end: " + type);
    }
    return new EndTransactionMarker(committed, value.getInt(value.position() + Short.BYTES));
  }

  /**
   * Finds the marker in a control batch; null if it says something else, or nothing any more.
   *
   * @throws InvalidBatchException if the records can't be read
   */
  public static @Nullable EndTransactionMarker in(RecordBatch batch) {
    RecordCursor record = batch.cursor(MAX_EXPANDED_BYTES);
    if (!record.next()) {
      return null; // compaction has kept the header only
    }
    ControlRecordType type = ControlRecordType.ofKey(record.key());
    return type == ControlRecordType.COMMIT || type == ControlRecordType.ABORT
        ? of(record.key(), record.value())
        : null;
  }

  /** Of {@link RecordBatch#RESET_PRODUCER_ID}, where records may be missing before it. */
  public static EndTransactionMarker ofFailover() {
    return new EndTransactionMarker(false, 1);
  }

  /** The batch that carries the marker; offset and leader epoch are the log's to assign. */
  public ByteBuffer toBatch(long producerId, short producerEpoch, long timestampMs) {
    ControlRecordType type = committed ? ControlRecordType.COMMIT : ControlRecordType.ABORT;
    ByteBuffer value =
        ByteBuffer.allocate(VALUE_BYTES).putShort(VALUE_VERSION).putInt(coordinatorEpoch).flip();
    return new RecordBatchBuilder()
        .producer(producerId, producerEpoch, RecordBatch.NO_SEQUENCE)
        .transactional()
        .control()
        .add(timestampMs, type.key(), value)
        .build();
  }
}
