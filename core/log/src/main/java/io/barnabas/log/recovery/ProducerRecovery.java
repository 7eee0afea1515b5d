package io.barnabas.log.recovery;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.Corruption;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.integrity.SegmentCheck;
import io.barnabas.log.producer.ProducerSnapshot;
import io.barnabas.log.producer.ProducerStates;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out what the producers of a log were up to: from the latest snapshot that is good, and the
 * batches after it. Blocking.
 */
final class ProducerRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(ProducerRecovery.class);

  private final Volume volume;
  private final LogFolder folder;
  private final TransactionRecovery transactions;
  private final List<Long> suspects = new ArrayList<>();

  /**
   * @param transactions hears of the aborted ones from its sound offset on, and maybe before
   */
  ProducerRecovery(Volume volume, LogFolder folder, TransactionRecovery transactions) {
    this.volume = volume;
    this.folder = folder;
    this.transactions = transactions;
  }

  /**
   * The states at the log's end; deletes snapshots that lie beyond it or are not good. One from
   * before the first segment says nothing of use: what came after it is not there to be read.
   */
  ProducerStates recover(long firstBaseOffset, long logEndOffset) throws IOException {
    folder.deleteSnapshotsAbove(volume, logEndOffset);
    Start start = latestSnapshot(firstBaseOffset, transactions.soundOffset());
    if (start.offset() < logEndOffset) {
      for (long base : basesFrom(start)) {
        if (base > start.offset() && suspects.isEmpty() && start.states().count() > 0) {
          restoreSnapshot(base, start.states());
        }
        replaySegment(folder.paths(base), start, transactions::note);
      }
    }
    deleteOutdated();
    return start.states();
  }

  /**
   * A segment needs its snapshot once those before it are deleted. The log opens on a full disk
   * too.
   */
  private void restoreSnapshot(long base, ProducerStates states) throws IOException {
    if (latestSnapshot(base, base).offset() != base) {
      try {
        volume.replace(folder.paths(base).producerSnapshot(), ProducerSnapshot.encode(states));
      } catch (IOException e) {
        LOG.warn("A producer snapshot can't be written: {}", e.toString());
      }
    }
  }

  /**
   * What is wrong with the sealed segments that {@link #recover} has read. States that lack a batch
   * would have a leader refuse a producer's next one, or take a duplicate.
   */
  Optional<Corruption> corruption(long cleanedOffset) throws IOException {
    for (long base : suspects) {
      SegmentPaths paths = folder.paths(base);
      long nextBase = Objects.requireNonNull(folder.segmentBytes().higherKey(base));
      try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
        var check = new SegmentCheck(paths, log.size(), true, nextBase, new LeaderEpochs());
        SegmentCheck.Result result = check.run(log, 0, log.size(), base);
        if (result.corruption() != null) {
          return Corruption.in(result.corruption());
        }
        check.requireNoGap(volume, result.nextOffset(), cleanedOffset);
      } catch (MalformedFileException e) {
        return Optional.of(e.corruption());
      }
    }
    return Optional.empty();
  }

  /**
   * Reads the aborted transactions of a segment, and maybe earlier ones, from the markers.
   *
   * @throws MalformedFileException if a segment can't be read to its end: one might be missed
   */
  void findAborted(long baseOffset, TransactionIndexRepair.Sink sink) throws IOException {
    Start start = latestSnapshot(folder.segmentBytes().firstKey(), baseOffset);
    for (long base : basesFrom(start).headSet(baseOffset, true)) {
      if (!replaySegment(folder.paths(base), start, sink)) {
        throw new MalformedFileException(
            folder.paths(base).log(), "corrupt, and needed to rebuild a transaction index");
      }
    }
  }

  /** The states as of an offset. */
  private record Start(long offset, ProducerStates states) {}

  private Start latestSnapshot(long lowestOffset, long highestOffset) throws IOException {
    Long snapshot = folder.snapshots().floor(highestOffset);
    while (snapshot != null && snapshot >= lowestOffset) {
      Path file = folder.paths(snapshot).producerSnapshot();
      try (VolumeFile opened = volume.open(file, OpenMode.READ)) {
        return new Start(snapshot, ProducerSnapshot.readFrom(opened));
      } catch (MalformedFileException e) {
        LOG.warn("A producer snapshot is not used: {}", e.getMessage());
        volume.delete(file);
        folder.snapshots().remove(snapshot);
        snapshot = folder.snapshots().floor(snapshot);
      }
    }
    return new Start(0, new ProducerStates());
  }

  /** But for the youngest two only those at the start of a segment are ever used again. */
  private void deleteOutdated() throws IOException {
    List<Long> outdated = new ArrayList<>(folder.snapshots());
    outdated.removeAll(folder.segmentBytes().keySet());
    for (long snapshot : outdated.subList(0, Math.max(0, outdated.size() - 2))) {
      volume.delete(folder.paths(snapshot).producerSnapshot());
      folder.snapshots().remove(snapshot);
    }
  }

  private NavigableSet<Long> basesFrom(Start start) {
    Long floor = folder.segmentBytes().floorKey(start.offset());
    return folder.segmentBytes().navigableKeySet().tailSet(floor == null ? 0 : floor, true);
  }

  /** Returns whether it came to the segment's end. Fails at a corrupt marker. */
  private boolean replaySegment(SegmentPaths paths, Start start, TransactionIndexRepair.Sink sink)
      throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      long sizeBytes = log.size();
      long position =
          new BatchLocator(volume, paths, log, sizeBytes)
              .startFor(start.offset(), Integer.MAX_VALUE);
      BatchScanner scanner = new BatchScanner(log, position, sizeBytes);
      Long nextBase = folder.segmentBytes().higherKey(paths.baseOffset());
      long nextOffset = paths.baseOffset();
      boolean isIntact = true;
      for (RecordBatch header = scanner.next(); header != null; header = scanner.next()) {
        isIntact &= header.baseOffset() >= nextOffset; // no checksum covers it
        nextOffset = header.nextOffset();
        if (header.baseOffset() >= start.offset()) {
          boolean isChecked = nextBase != null && header.producerId() != RecordBatch.NO_PRODUCER_ID;
          replay(header.isControl() ? marker(paths, scanner) : header, start, sink);
          isIntact &= !isChecked || scanner.hasValidChecksum();
        }
      }
      if (nextBase != null && (!isIntact || nextOffset != nextBase)) {
        suspects.add(paths.baseOffset());
      }
      return scanner.end() == sizeBytes;
    }
  }

  private static RecordBatch marker(SegmentPaths paths, BatchScanner scanner) throws IOException {
    RecordBatch batch = scanner.whole();
    if (!batch.isCrcValid()) {
      throw new DamagedSegmentException(paths.log(), scanner.position(), batch.baseOffset());
    }
    return batch;
  }

  private static void replay(RecordBatch batch, Start start, TransactionIndexRepair.Sink sink)
      throws IOException {
    AbortedTransaction aborted = start.states().update(batch);
    if (aborted != null) {
      sink.accept(aborted);
    }
  }
}
