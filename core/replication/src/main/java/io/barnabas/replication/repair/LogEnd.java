package io.barnabas.replication.repair;

import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.PartitionLog;
import java.util.Comparator;

/**
 * How far a replica's log reaches.
 *
 * @param epoch of its last record, -1 where there is none or that is not known
 */
public record LogEnd(int epoch, long offset) {
  static final Comparator<LogEnd> ORDER =
      Comparator.comparingInt(LogEnd::epoch).thenComparingLong(LogEnd::offset);

  static LogEnd of(PartitionLog log) {
    return of(log.leaderEpochs(), log.writtenOffset());
  }

  /** An epoch in which nothing was appended does not count. */
  public static LogEnd of(LeaderEpochs epochs, long offset) {
    return new LogEnd(epochs.epochAt(offset - 1).orElse(-1), offset);
  }

  boolean covers(LogEnd other) {
    return epoch >= other.epoch && offset >= other.offset;
  }
}
