package io.barnabas.coordinator.runtime;

import java.util.List;

/**
 * Reads a restored coordinator's log, and rewinds any offsets beyond the restored partitions' end
 * offsets.
 */
public interface Rewind {
  RecordTypes types();

  /**
   * Replays the next record.
   *
   * @param producerId the producer of the record's transaction, or -1
   */
  void replay(CoordinatorRecord record, long producerId);

  default void replayTransactionEnd(long producerId, boolean committed) {}

  /** Returns the records to append to the log. */
  List<CoordinatorRecord> corrections();
}
