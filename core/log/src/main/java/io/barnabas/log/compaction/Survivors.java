package io.barnabas.log.compaction;

import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;

/** Tells one cleaning which records stay. It is asked in offset order. */
interface Survivors {
  /** Records above this offset are not judged yet. */
  long latestOffset();

  /** Whether a batch's header alone shows that none of its records stays. */
  boolean isReplaced(RecordBatch batch);

  boolean keeps(RecordBatch batch, RecordScanner record);

  /** Whether a record that stays expires after {@code delete.retention.ms}. */
  boolean isTombstone(RecordScanner record);

  /** Whether a marker whose records are gone need not wait for {@code delete.retention.ms}. */
  default boolean isRedundant(RecordBatch marker) {
    return false;
  }
}
