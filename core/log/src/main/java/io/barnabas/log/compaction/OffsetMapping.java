package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordBatch;
import java.io.IOException;

/** Reads the keys and offsets of a log's committed records into a target, until that is full. */
final class OffsetMapping implements CleaningStep {
  private final CleaningSource source;
  private final long fromOffset;
  private final KeyHashes keys;
  private final Target target;
  private final FinishedTransactions transactions;

  /** Takes hashed keys in offset order. */
  interface Target {
    void put(Volume volume, KeyHashes keys) throws IOException;

    /** Notes that all keys of a batch have been put. */
    void passed(RecordBatch batch);

    boolean isFull();
  }

  OffsetMapping(
      CleaningSource source,
      long fromOffset,
      KeyHashes keys,
      Target target,
      FinishedTransactions transactions) {
    this.source = source;
    this.fromOffset = fromOffset;
    this.keys = keys;
    this.target = target;
    this.transactions = transactions;
  }

  @Override
  public long slice(Volume volume, int aboutBytes) throws IOException {
    return source.isAtEnd() || target.isFull()
        ? -1
        : source.read(volume, aboutBytes, batch -> note(volume, batch));
  }

  private boolean note(Volume volume, RecordBatch batch) throws IOException {
    if (batch.lastOffset() < fromOffset) {
      return true;
    }
    transactions.advanceTo(volume, batch);
    if (!batch.isControl() && !transactions.isAborted(batch)) {
      noteRecords(volume, batch);
    }
    if (!target.isFull()) {
      target.passed(batch);
    }
    return !target.isFull();
  }

  /** All or none: a record that consumers cannot read must not replace one that they can. */
  private void noteRecords(Volume volume, RecordBatch batch) throws IOException {
    boolean staysBuffered = !batch.isLegacy() && batch.recordCount() < KeyHashes.CAPACITY;
    if (!staysBuffered && !StoredRecords.areValid(batch)) {
      return;
    }
    try {
      StoredRecords.forEach(
          batch,
          (record, _) -> {
            if (record.keyBytes() >= 0 && record.offset() >= fromOffset && !target.isFull()) {
              keys.add(record);
            }
            if (keys.isFull()) {
              putKeys(volume);
            }
          });
      putKeys(volume);
    } catch (InvalidBatchException e) {
      keys.clear();
    }
  }

  private void putKeys(Volume volume) throws IOException {
    target.put(volume, keys);
    keys.clear();
  }
}
