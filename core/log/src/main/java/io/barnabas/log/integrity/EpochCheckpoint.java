package io.barnabas.log.integrity;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.Corruption;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.segment.BatchLocator;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.Segments;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a log's leader epoch checkpoint, which has no checksum, against its batches. Blocking. */
public record EpochCheckpoint(Volume volume, Path folder) {
  private static final Logger LOG = LoggerFactory.getLogger(EpochCheckpoint.class);

  private Path file() {
    return folder.resolve(LeaderEpochs.FILE_NAME);
  }

  /** Reads the leader epochs. The result is empty if the file is missing or cannot be parsed. */
  public LeaderEpochs read() throws IOException {
    try {
      ByteBuffer content = volume.readFully(file());
      // Kafka's followers leave an empty file until they get a record.
      return content.hasRemaining() ? LeaderEpochs.decode(file(), content) : new LeaderEpochs();
    } catch (NoSuchFileException e) {
      return new LeaderEpochs();
    } catch (MalformedFileException e) {
      LOG.error("Corrupt leader epoch checkpoint, to be rebuilt from the log: {}", e.getMessage());
      return new LeaderEpochs();
    }
  }

  public void write(LeaderEpochs epochs) throws IOException {
    volume.replace(file(), epochs.encode());
  }

  /**
   * Call before deleting segments, which would count as missing while the checkpoint lists their
   * offsets. On a full disk the checkpoint is deleted instead, since it can be rebuilt from the
   * batches.
   */
  public void writeOrDelete(LeaderEpochs epochs) throws IOException {
    try {
      write(epochs);
    } catch (IOException e) {
      volume.delete(file());
      volume.syncDirectory(folder);
    }
  }

  /**
   * Prepends the epochs of earlier batches to the known epochs. The checkpoint is trimmed before
   * segments are deleted, so a crash can leave records that it does not cover.
   */
  public LeaderEpochs complete(
      List<LeaderEpochs.Entry> known, List<Segment> segments, long logStartOffset)
      throws IOException {
    LeaderEpochs.Entry first =
        known.isEmpty()
            ? new LeaderEpochs.Entry(Integer.MAX_VALUE, Long.MAX_VALUE)
            : known.getFirst();
    LeaderEpochs epochs = new LeaderEpochs();
    for (Segment segment : segments) {
      if (segment.sizeBytes() > 0
          && Math.max(segment.baseOffset(), logStartOffset) < first.startOffset()) {
        learn(segment, first, epochs);
      }
    }
    known.forEach(it -> epochs.assign(it.epoch(), it.startOffset()));
    return epochs;
  }

  private void learn(Segment segment, LeaderEpochs.Entry limit, LeaderEpochs epochs)
      throws IOException {
    try (VolumeFile log = volume.open(segment.paths().log(), OpenMode.READ)) {
      BatchScanner scanner = new BatchScanner(log, 0, segment.sizeBytes());
      // Stop at legacy batches: they have no epochs, and would be rescanned at every start.
      for (RecordBatch batch = scanner.next();
          batch != null && !batch.isLegacy() && batch.baseOffset() < limit.startOffset();
          batch = scanner.next()) {
        epochs.assign(Math.min(batch.partitionLeaderEpoch(), limit.epoch()), batch.baseOffset());
      }
    }
  }

  /**
   * Checks the boundaries of the latest epoch against the batches, because replicas truncate by
   * them. The scrub checks the other epochs.
   */
  public Optional<Corruption> mismatch(
      LeaderEpochs epochs, List<Segment> segments, long logEndOffset) throws IOException {
    List<LeaderEpochs.Entry> entries = epochs.entries();
    Set<Long> offsets = new TreeSet<>(List.of(logEndOffset - 1));
    if (entries.size() > 1) {
      offsets.addAll(List.of(entries.getLast().startOffset() - 1, entries.getLast().startOffset()));
    }
    for (long offset : offsets) {
      Segment segment = new Segments(segments).floor(offset);
      RecordBatch batch = segment.sizeBytes() == 0 ? null : batchAt(segment, offset);
      if (batch != null && SegmentCheck.contradicts(epochs, batch)) {
        return Optional.of(SegmentCheck.wrongEpoch(segment.paths(), batch).corruption());
      }
    }
    return Optional.empty();
  }

  private @Nullable RecordBatch batchAt(Segment segment, long offset) throws IOException {
    try (VolumeFile log = volume.open(segment.paths().log(), OpenMode.READ)) {
      long start =
          new BatchLocator(volume, segment.paths(), log, segment.sizeBytes())
              .startFor(offset, Integer.MAX_VALUE);
      BatchScanner scanner = new BatchScanner(log, start, segment.sizeBytes());
      RecordBatch batch = scanner.next();
      while (batch != null && batch.lastOffset() < offset) {
        batch = scanner.next();
      }
      return batch;
    }
  }

  /**
   * Recovers the log start offset from the first epoch entry, if it lies inside the first segment;
   * otherwise returns 0. The checkpoint has no checksum, so it is not trusted to delete whole
   * segments.
   */
  public long startInFirstSegment() throws IOException {
    List<LeaderEpochs.Entry> entries = read().entries();
    long start = entries.isEmpty() ? 0 : entries.getFirst().startOffset();
    var segment = start == 0 ? null : SegmentPatch.logFiles(volume, folder).firstEntry();
    if (segment == null || segment.getKey() >= start) {
      return 0;
    }
    try (VolumeFile log =
        volume.open(new SegmentPaths(folder, segment.getKey()).log(), OpenMode.READ)) {
      BatchScanner scanner = new BatchScanner(log, 0, log.size());
      RecordBatch batch = scanner.next();
      // Batches without an epoch, or a compaction gap, also make the first epoch start late.
      if (batch == null
          || batch.isLegacy()
          || batch.partitionLeaderEpoch() < 0
          || batch.baseOffset() >= start) {
        return 0;
      }
      while (batch != null && batch.nextOffset() < start) {
        batch = scanner.next();
      }
      return batch == null ? 0 : start;
    }
  }

  /**
   * Lowers the log start offset to the start of the first epoch, if that is earlier. The log start
   * offset has no checksum, yet causes records to be deleted. Every acknowledged deletion is also
   * in the epoch checkpoint.
   */
  public StartPoint confirm(StartPoint start) throws IOException {
    List<LeaderEpochs.Entry> entries = read().entries();
    if (entries.isEmpty() || entries.getFirst().startOffset() >= start.logStartOffset()) {
      return start;
    }
    long offset = entries.getFirst().startOffset();
    LOG.warn(
        "{}: the leader epoch checkpoint does not confirm the log start offset {}; keeping records from offset {}",
        folder,
        start.logStartOffset(),
        offset);
    return new StartPoint(
        offset, start.recoveryPoint(), start.cleanedOffset(), start.cleanShutdown());
  }
}
