package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.TransactionIndex;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which transactions of a log were aborted: from the files up to where they can be
 * believed, beyond that from the markers. Writes anew the files that say something else. Blocking.
 */
final class TransactionRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(TransactionRecovery.class);

  private final Volume volume;
  private final LogFolder folder;
  private final long soundOffset;
  private final Map<Long, TransactionIndex> loaded = new HashMap<>();
  private @Nullable TransactionIndexRepair current;
  private long currentBase = -1;

  /**
   * @param soundOffset markers below it are in the files for sure
   */
  TransactionRecovery(Volume volume, LogFolder folder, long soundOffset) {
    this.volume = volume;
    this.folder = folder;
    this.soundOffset = soundOffset;
  }

  long soundOffset() {
    return soundOffset;
  }

  /** Notes a transaction whose marker was seen; all from the sound offset on must be, in order. */
  void note(AbortedTransaction transaction) throws IOException {
    if (transaction.lastOffset() >= soundOffset) {
      advanceTo(transaction.lastOffset());
      Objects.requireNonNull(current).add(transaction);
    } else {
      // The snapshots were lost, and maybe every other trace of this segment's index with them.
      Long base = folder.segmentBytes().floorKey(transaction.lastOffset());
      folder.transactionIndexes().add(Objects.requireNonNull(base));
    }
  }

  /** Completes the segments' indexes. */
  void finish(List<Segment> segments, long logEndOffset) throws IOException {
    advanceTo(logEndOffset);
    finishCurrent();
    for (Segment segment : segments) {
      TransactionIndex index = loaded.get(segment.baseOffset());
      if (index != null) {
        segment.aborted().takeOver(index);
      }
    }
  }

  /** Goes on to the segment of an offset that is not beyond the log's end. */
  private void advanceTo(long offset) throws IOException {
    Long base = folder.segmentBytes().higherKey(currentBase);
    while (base != null && base <= offset) {
      finishCurrent();
      Long next = folder.segmentBytes().higherKey(base);
      currentBase = base;
      current = begin(folder.paths(base), Math.min(soundOffset, next == null ? offset : next));
      base = next;
    }
  }

  private void finishCurrent() throws IOException {
    if (current != null) {
      loaded.put(currentBase, current.finish());
    }
  }

  /** Begins with the transactions whose markers are below an offset. */
  private TransactionIndexRepair begin(SegmentPaths paths, long endOffset) throws IOException {
    TransactionIndexRepair repair =
        new TransactionIndexRepair(
            volume, paths, folder.transactionIndexes().contains(paths.baseOffset()));
    if (endOffset <= paths.baseOffset()) {
      return repair;
    }
    TransactionIndexRepair.Sink sink =
        transaction -> {
          if (transaction.lastOffset() >= paths.baseOffset()
              && transaction.lastOffset() < endOffset) {
            repair.add(transaction);
          }
        };
    if (repair.isIntact()) {
      repair.readStored(sink);
    } else {
      LOG.warn("Rebuilding {}: it is missing, incomplete or corrupt", paths.transactionIndex());
      new ProducerRecovery(volume, folder, this).findAborted(paths.baseOffset(), sink);
    }
    return repair;
  }
}
