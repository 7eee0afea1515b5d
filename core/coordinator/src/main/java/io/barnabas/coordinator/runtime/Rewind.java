package io.barnabas.coordinator.runtime;

import io.barnabas.environment.Internal;
import java.util.List;

/** Reads a restored coordinator's log, and takes back progress beyond the partitions' ends. */
@Internal
public interface Rewind {
  RecordTypes types();

  /**
   * Takes the next record.
   *
   * @param producerId of the record's transaction; -1 for none
   */
  void replay(CoordinatorRecord record, long producerId);

  default void replayTransactionEnd(long producerId, boolean committed) {}

  /** What to append to the log. */
  List<CoordinatorRecord> corrections();
}
