package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import java.io.IOException;

/** Reads the dirty part of a log for the latest offset of each key, until the map is full. */
final class OffsetMapping implements CleaningStep {
  private final CleaningSource source;
  private final long fromOffset;
  private final OffsetMap map;
  private final FinishedTransactions transactions;

  OffsetMapping(
      CleaningSource source, long fromOffset, OffsetMap map, FinishedTransactions transactions) {
    this.source = source;
    this.fromOffset = fromOffset;
    this.map = map;
    this.transactions = transactions;
  }

  /** Whether the map had no room for all of it: the rest is left to another cleaning. */
  boolean isFull() {
    return map.isFull();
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
    if (!batch.isControl() && !transactions.isAborted(batch)) {
      noteRecords(batch);
    }
    if (map.isFull()) {
      return false;
    }
    map.advanceTo(batch.lastOffset());
    return true;
  }

  /** All or none: a record that consumers cannot read must not replace one that they can. */
  private void noteRecords(RecordBatch batch) {
    boolean staysStaged = !batch.isLegacy() && batch.recordCount() < OffsetMap.MAX_STAGED;
    if (!staysStaged && !StoredRecords.areValid(batch)) {
      return;
    }
    try {
      StoredRecords.forEach(
          batch,
          (record, _) -> {
            if (record.keyBytes() >= 0 && record.offset() >= fromOffset && !map.isFull()) {
              map.stage(record);
            }
          });
      map.putStaged();
    } catch (InvalidBatchException e) {
      map.discardStaged();
    }
  }
}
