package io.barnabas.log.compaction;

import io.barnabas.protocol.schedule.PendingRange;
import io.barnabas.record.EndTransactionMarker;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordScanner;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Keeps the records that a schedule partition's summary lists as pending. */
final class PendingSurvivors implements Survivors {
  private final Iterator<PendingRange> ranges;
  private final long end;
  private final Map<Long, Long> lastMarkers;
  private long[] offsets = {};
  private int next;

  /**
   * @param lastMarkers the offset of each producer's last known transaction marker
   */
  PendingSurvivors(List<PendingRange> summary, Map<Long, Long> lastMarkers) {
    ranges = summary.iterator();
    end = summary.getLast().end();
    this.lastMarkers = lastMarkers;
  }

  /** The first pending offset from the given one on. */
  private long ceiling(long offset) {
    while (true) {
      while (next < offsets.length && offsets[next] < offset) {
        next++;
      }
      if (next < offsets.length) {
        return offsets[next];
      }
      if (!ranges.hasNext()) {
        return end;
      }
      offsets = ranges.next().offsets();
      next = 0;
    }
  }

  @Override
  public long latestOffset() {
    return end - 1;
  }

  @Override
  public boolean isReplaced(RecordBatch batch) {
    return ceiling(batch.baseOffset()) > batch.lastOffset();
  }

  @Override
  public boolean keeps(RecordBatch batch, RecordScanner record) {
    return ceiling(record.offset()) == record.offset();
  }

  @Override
  public boolean isTombstone(RecordScanner record) {
    return false;
  }

  /**
   * Each delivery leaves a commit marker. A lagging replica that misses one ends the transaction at
   * the producer's next marker. If that is an abort, the summary still finishes the right records.
   * A missed abort could not be undone.
   */
  @Override
  public boolean isRedundant(RecordBatch marker) {
    EndTransactionMarker outcome = EndTransactionMarker.in(marker);
    return outcome != null
        && outcome.committed()
        && lastMarkers.getOrDefault(marker.producerId(), -1L) > marker.baseOffset();
  }
}
