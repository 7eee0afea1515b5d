package io.barnabas.log.partition;

import io.barnabas.log.Corruption;
import io.barnabas.log.LogException;

/** Hears what happens to a log. All calls come on the log's shard. */
public interface LogListener {
  /**
   * Everything below the offset is written and can be read once the high watermark allows it.
   * Called before the appends it completes are.
   */
  default void onWritten(PartitionLog log, long writtenOffset) {}

  /** The log start offset moved; it is to be kept in the log directory's checkpoint. */
  default void onLogStartOffset(PartitionLog log, long logStartOffset) {}

  /** A write failed: the log refuses all work until {@link PartitionLog#reopen} succeeds. */
  default void onStorageFailure(PartitionLog log, LogException.StorageFailure failure) {}

  /** The files are not what was written. The log goes on serving what is intact. */
  default void onCorruption(PartitionLog log, String finding) {}

  /** The log calls this one, which tells where the corruption is. */
  default void onCorruption(PartitionLog log, Corruption found) {
    onCorruption(log, found.text());
  }

  /** The disk failed a read. */
  default void onReadFailure(PartitionLog log, Throwable failure) {}

  /** Whether another replica can serve in place of this log. */
  default boolean isReplaceable() {
    return false;
  }

  /** Whether another replica may yet supply what is corrupt here, so that readers should retry. */
  default boolean awaitsRepair() {
    return isReplaceable();
  }
}
