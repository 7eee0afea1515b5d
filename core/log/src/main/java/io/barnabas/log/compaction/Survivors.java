package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.io.IOException;

/** Tells one cleaning which records stay. It is asked in offset order. */
interface Survivors {
  /** Records above this offset are not judged yet. */
  long latestOffset();

  /** To be called before a batch is asked about. Blocking. */
  default void advanceTo(Volume volume, RecordBatch batch) throws IOException {}

  /** Whether a batch's header alone shows that none of its records stays. */
  boolean isReplaced(RecordBatch batch);

  boolean keeps(RecordBatch batch, RecordScanner record);

  /** Whether a record that stays expires after {@code delete.retention.ms}. */
  boolean isTombstone(RecordScanner record);

  /** Whether a marker whose records are gone need not wait for {@code delete.retention.ms}. */
  default boolean isRedundant(RecordBatch marker) {
    return false;
  }

  /** Keeps the latest record of each key. */
  interface ByKey extends Survivors {
    /** Whether a later record has the same key. */
    boolean isReplaced(RecordBatch batch, RecordScanner record);

    /**
     * Without a key, a record is from a time before the topic was compacted: Kafka drops it too.
     */
    @Override
    default boolean keeps(RecordBatch batch, RecordScanner record) {
      return record.keyBytes() >= 0 && !isReplaced(batch, record);
    }

    @Override
    default boolean isTombstone(RecordScanner record) {
      return record.valueBytes() < 0;
    }
  }
}
