package io.barnabas.log.segment;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.FileChange;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.SegmentPaths;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a sealed segment's offset and time indexes against its batches. Blocking.
 *
 * @param sample selects which entries of a large index are checked
 */
public record IndexCheck(SegmentPaths paths, int intervalBytes, long sample) {
  private static final Logger LOG = LoggerFactory.getLogger(IndexCheck.class);
  private static final int PROBES = 32;

  /**
   * Returns a write that repairs the indexes; empty if they are valid or the segment is corrupt.
   */
  public Optional<FileChange> repair(Volume volume) throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      return isSound(volume, log) ? Optional.empty() : rebuild(volume);
    }
  }

  /** Returns a write that replaces the indexes; empty if the segment is corrupt. */
  public Optional<FileChange> rebuild(Volume volume) throws IOException {
    try (VolumeFile log = volume.open(paths.log(), OpenMode.READ)) {
      SegmentContent content =
          new SegmentInspection(volume, paths)
              .checking(intervalBytes, Long.MAX_VALUE, new LeaderEpochs(), 0);
      IndexTail entries = content.index().finish();
      return content.validBytes() == log.size()
          ? Optional.of(it -> write(it, entries))
          : Optional.empty();
    }
  }

  /** Writes in place without a sync, because readers and the next scrub verify the entries. */
  private void write(Volume volume, IndexTail entries) {
    try {
      entries.write(volume, paths);
      LOG.warn(
          "Rebuilt the indexes of {}: they were damaged, or sparser than index.interval.bytes",
          paths.log());
    } catch (IOException e) {
      LOG.warn("The corrupt indexes of {} can't be rebuilt yet: {}", paths.log(), e.toString());
    }
  }

  private boolean isSound(Volume volume, VolumeFile log) throws IOException {
    try (IndexFile offsets = IndexFile.open(volume, paths.offsetIndex(), OffsetIndex.ENTRY_BYTES);
        IndexFile times = IndexFile.open(volume, paths.timeIndex(), TimeIndex.ENTRY_BYTES)) {
      BatchLocator locator = new BatchLocator(volume, paths, log, log.size());
      SegmentInspection inspection = new SegmentInspection(volume, paths);
      return offsets.isAscending()
          && times.isAscending()
          && holds(
              offsets, entry -> leadsTo(log, paths.baseOffset() + entry.getInt(), entry.getInt()))
          && reachesEnd(log, locator.lastBatch())
          && holds(
              times,
              entry -> hasTime(locator, entry.getLong(), paths.baseOffset() + entry.getInt()))
          && inspection.largestTimestampMs() == inspection.checkedLargestTimestampMs();
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private interface Probe {
    boolean confirms(ByteBuffer entry) throws IOException;
  }

  private boolean holds(IndexFile index, Probe probe) throws IOException {
    int stride = 1 + index.entries() / PROBES;
    for (int i = Math.floorMod(sample, stride); i < index.entries(); i += stride) {
      if (!probe.confirms(index.entry(i))) {
        return false;
      }
    }
    return true;
  }

  /** Kafka's entry may name the last offset of several batches that were appended together. */
  private static boolean leadsTo(VolumeFile log, long offset, int position) throws IOException {
    BatchScanner scanner = new BatchScanner(log, position, log.size());
    RecordBatch batch = scanner.next();
    while (batch != null && batch.lastOffset() < offset) {
      batch = scanner.next();
    }
    return batch != null && batch.lastOffset() == offset;
  }

  /** Whether the offset index has no entries missing at its end. */
  private boolean reachesEnd(VolumeFile log, long lastIndexed) throws IOException {
    BatchScanner scanner = new BatchScanner(log, Math.max(0, lastIndexed), log.size());
    while (scanner.next() != null) {
      if (scanner.position() - lastIndexed > intervalBytes) {
        return false;
      }
    }
    return lastIndexed >= 0;
  }

  private static boolean hasTime(BatchLocator locator, long timestampMs, long offset)
      throws IOException {
    RecordBatch batch = locator.intactBatchAt(offset, Integer.MAX_VALUE);
    return batch != null && batch.maxTimestamp() == timestampMs;
  }
}
