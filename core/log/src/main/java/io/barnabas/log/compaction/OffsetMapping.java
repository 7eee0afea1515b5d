package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.io.IOException;

/** Reads the dirty part of a log for the latest offset of each key, until the map is full. */
final class OffsetMapping implements CleaningStep {
  private final CleaningSource source;
  private final long fromOffset;
  private final OffsetMap map;
  private final FinishedTransactions transactions;
  private boolean full;

  OffsetMapping(
      CleaningSource source, long fromOffset, OffsetMap map, FinishedTransactions transactions) {
    this.source = source;
    this.fromOffset = fromOffset;
    this.map = map;
    this.transactions = transactions;
  }

  /** Whether the map had no room for all of it: the rest is left to another cleaning. */
  boolean isFull() {
    return full;
  }

  @Override
  public long slice(Volume volume, int aboutBytes) throws IOException {
    return source.isAtEnd() ? -1 : source.read(volume, aboutBytes, batch -> note(volume, batch));
  }

  private boolean note(Volume volume, RecordBatch batch) throws IOException {
    if (batch.lastOffset() < fromOffset) {
      return true;
    }
    transactions.advanceTo(volume, batch);
    boolean counts = !batch.isControl() && !transactions.isAborted(batch);
    // A record that consumers cannot read must not replace one that they can.
    if (counts && StoredRecords.areValid(batch) && !noteRecords(batch)) {
      full = true;
      return false;
    }
    map.advanceTo(batch.lastOffset());
    return true;
  }

  private boolean noteRecords(RecordBatch batch) {
    try (RecordScanner record = StoredRecords.scan(batch)) {
      while (record.next()) {
        if (record.keyBytes() >= 0 && record.offset() >= fromOffset && !map.put(record)) {
          return false;
        }
      }
    }
    return true;
  }
}
