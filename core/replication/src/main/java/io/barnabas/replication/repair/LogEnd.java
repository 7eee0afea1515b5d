package io.barnabas.replication.repair;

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
    return new LogEnd(log.leaderEpochs().latest().orElse(-1), log.writtenOffset());
  }

  boolean covers(LogEnd other) {
    return epoch >= other.epoch && offset >= other.offset;
  }
}
