package io.barnabas.replication.repair;

import io.barnabas.log.LeaderEpochs;
import java.util.Comparator;

/**
 * The end of a replica's log.
 *
 * @param epoch the leader epoch of the last record; -1 if the log is empty or the epoch is unknown
 */
public record LogEnd(int epoch, long offset) {
  static final Comparator<LogEnd> ORDER =
      Comparator.comparingInt(LogEnd::epoch).thenComparingLong(LogEnd::offset);

  /** Uses the epoch of the last record, ignoring later epochs without records. */
  public static LogEnd of(LeaderEpochs epochs, long offset) {
    return new LogEnd(epochs.epochAt(offset - 1).orElse(-1), offset);
  }

  boolean covers(LogEnd other) {
    return epoch >= other.epoch && offset >= other.offset;
  }
}
