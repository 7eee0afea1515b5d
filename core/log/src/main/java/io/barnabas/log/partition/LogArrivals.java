package io.barnabas.log.partition;

import io.barnabas.log.LateArrivals;
import io.barnabas.record.RecordBatch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives replication access to a log's {@link LateArrivals}. Confined to the log's shard. */
public record LogArrivals(PartitionLog log) {
  public List<LateArrivals.Mark> marks() {
    return log.state().arrivals().marks();
  }

  /** When the last late batch below an offset arrived; -1 if there is none. */
  public long latestBelow(long endOffset) {
    return log.state().lateArrivalBelow(endOffset);
  }

  /** Notes a copied batch that its leader has just received. Call this before the append. */
  public void note(long timestampMs) {
    log.state().noteArrival(timestampMs);
  }

  /** Notes a mirrored batch if it ends the source's log. Earlier ones may merely have waited. */
  public void noteIfNewest(@Nullable RecordBatch batch, long sourceEndOffset) {
    if (batch != null && batch.nextOffset() >= sourceEndOffset) {
      note(batch.maxTimestamp());
    }
  }

  /** Stores the marks of the replica from which the log is copied. */
  public void adopt(List<LateArrivals.Mark> marks) {
    if (!marks.isEmpty() && log.unavailable().isEmpty()) {
      log.state().arrivals().adopt(marks);
      log.life().parts().appender().saveArrivals();
    }
  }
}
