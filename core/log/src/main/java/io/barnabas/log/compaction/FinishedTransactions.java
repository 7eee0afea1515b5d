package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.segment.AbortedBlock;
import io.barnabas.log.segment.Segments;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells a cleaning which records were aborted, and which markers end nothing any more. All
 * transactions that it is asked about have ended.
 */
final class FinishedTransactions {
  /** By producer: the first offset of each of its aborted transactions, and that of its marker. */
  private final Map<Long, TreeMap<Long, Long>> aborted = new HashMap<>();

  private final Set<Long> producersSeen = new HashSet<>();
  private final PriorityQueue<AbortedTransaction> byMarker =
      new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::lastOffset));
  private final PriorityQueue<AbortedBlock> unread =
      new PriorityQueue<>(Comparator.comparingLong(AbortedBlock::firstOffset));

  /** For one walk over a log below an offset. To be made on the shard. */
  FinishedTransactions(Segments segments, long endOffset) {
    segments.aborted().forEach(this::add);
    unread.addAll(segments.abortedBlocks(0, endOffset));
  }

  private void add(AbortedTransaction transaction) {
    aborted
        .computeIfAbsent(transaction.producerId(), _ -> new TreeMap<>())
        .put(transaction.firstOffset(), transaction.lastOffset());
    byMarker.add(transaction);
  }

  /**
   * Holds only the transactions around a batch; to be called before it is asked about. Blocking.
   */
  void advanceTo(Volume volume, RecordBatch batch) throws IOException {
    long offset = batch.baseOffset();
    while (!unread.isEmpty() && unread.element().firstOffset() <= offset) {
      AbortedBlock block = unread.remove();
      if (block.last().lastOffset() > offset) {
        block.read(volume).forEach(this::add);
      }
    }
    while (!byMarker.isEmpty() && byMarker.element().lastOffset() <= offset) {
      AbortedTransaction passed = byMarker.remove();
      TreeMap<Long, Long> ends = aborted.get(passed.producerId());
      if (ends != null
          && ends.remove(passed.firstOffset(), passed.lastOffset())
          && ends.isEmpty()) {
        aborted.remove(passed.producerId());
      }
    }
  }

  boolean isAborted(RecordBatch batch) {
    TreeMap<Long, Long> ends = batch.isTransactional() ? aborted.get(batch.producerId()) : null;
    Map.Entry<Long, Long> latest = ends == null ? null : ends.floorEntry(batch.baseOffset());
    return latest != null && batch.baseOffset() < latest.getValue();
  }

  /** Notes a batch that a marker may end; the log is to be gone through from its start. */
  void pass(RecordBatch batch) {
    if (batch.isTransactional()) {
      producersSeen.add(batch.producerId());
    }
  }

  /**
   * Whether no batch of the transaction that a marker ends was left when this cleaning came to it.
   * To be asked once for each marker, in order.
   */
  boolean isSpent(RecordBatch marker) {
    return !producersSeen.remove(marker.producerId());
  }
}
