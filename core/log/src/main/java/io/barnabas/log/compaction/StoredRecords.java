package io.barnabas.log.compaction;

import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import io.barnabas.record.legacy.LegacyMessages;

/** Iterates over a stored batch's records, which earlier releases may not have validated. */
final class StoredRecords {
  private StoredRecords() {}

  /** Takes a record and its index in the batch. */
  interface Visitor<E extends Exception> {
    void accept(RecordScanner record, int index) throws E;
  }

  static RecordScanner scan(RecordBatch batch) {
    return LegacyMessages.scanAnyFormat(batch, Long.MAX_VALUE);
  }

  /**
   * Visits each record with its index in the batch, and returns the record count.
   *
   * @throws InvalidBatchException if a record is malformed, or its offset is out of order
   */
  static <E extends Exception> int forEach(RecordBatch batch, Visitor<E> visitor) throws E {
    long previous = batch.isLegacy() ? -1 : batch.baseOffset() - 1;
    long lastOffset = batch.lastOffset();
    int count = 0;
    try (RecordScanner record = scan(batch)) {
      while (record.next()) {
        if (record.offset() <= previous || record.offset() > lastOffset) {
          throw new InvalidBatchException(
              InvalidBatchException.Reason.INVALID_RECORD,
              "the offsets of the records are out of order");
        }
        previous = record.offset();
        visitor.accept(record, count++);
      }
    }
    return count;
  }

  static boolean areValid(RecordBatch batch) {
    try {
      forEach(batch, (_, _) -> {});
      return true;
    } catch (InvalidBatchException e) {
      return false;
    }
  }
}
