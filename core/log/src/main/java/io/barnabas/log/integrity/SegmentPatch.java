package io.barnabas.log.integrity;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.Corruption;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.DamagedSegmentException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Repairs a corrupt range of a log in one pass over another replica's batches. Batches with equal
 * offsets and leader epochs have identical bytes, so they overwrite the segment in place. This
 * needs no space for a second copy, and an interrupted pass does no further harm. Blocking.
 */
public final class SegmentPatch {
  private final Path folder;
  private final Range range;
  private final LeaderEpochs epochs;
  private final LeaderEpochs learned = new LeaderEpochs();
  private final long segmentBytes;
  private final boolean writes;

  /** The sizes of the segment files patched so far, by base offset. */
  private final NavigableMap<Long, Long> files = new TreeMap<>();

  private long nextOffset;

  /** The offset up to which the fetched batches match this log. Stops at the first mismatch. */
  private long exactOffset;

  /**
   * The offsets from the start of a segment to the next existing segment.
   *
   * @param fileBytes the current size of the segment's file
   */
  public record Range(long start, long end, long fileBytes, Place place) {
    public Range from(long offset) {
      return new Range(offset, end, fileBytes, place);
    }

    public Range upTo(long offset) {
      return new Range(start, offset, fileBytes, place);
    }
  }

  /** The position of a range within its log. */
  public enum Place {
    BEFORE_START,
    SEALED,
    LAST
  }

  /**
   * Prepares a pass.
   *
   * @param epochs this log's leader epochs, which must not change afterwards
   * @param writes false for a dry run; may be true only while the log is closed
   */
  public SegmentPatch(
      Path folder, Range range, LeaderEpochs epochs, long segmentBytes, boolean writes) {
    this.folder = folder;
    this.range = range;
    this.epochs = epochs;
    this.segmentBytes = Math.max(segmentBytes, range.fileBytes());
    this.writes = writes;
    this.nextOffset = range.start();
    this.exactOffset = range.start();
  }

  /** The range to fetch again, or empty if the whole log must be fetched. */
  public static Optional<Range> rangeOf(
      Volume volume, Path folder, Corruption corruption, long logEndOffset) throws IOException {
    long start =
        switch (corruption) {
          case Corruption.InSegment found -> found.baseOffset();
          case Corruption.EpochMismatch found -> found.baseOffset();
          case Corruption.MissingStart found -> found.offset();
          case Corruption.WholeLog _ -> logEndOffset;
        };
    if (start >= logEndOffset || !volume.exists(folder)) {
      return Optional.empty();
    }
    NavigableMap<Long, Long> sizes = logFiles(volume, folder);
    Long next = sizes.higherKey(start);
    Place place =
        corruption instanceof Corruption.MissingStart
            ? Place.BEFORE_START
            : next == null ? Place.LAST : Place.SEALED;
    return Optional.of(
        new Range(start, next == null ? logEndOffset : next, sizes.getOrDefault(start, 0L), place));
  }

  /** The sizes of a folder's segments, by base offset. */
  public static NavigableMap<Long, Long> logFiles(Volume volume, Path folder) throws IOException {
    NavigableMap<Long, Long> sizes = new TreeMap<>();
    for (Volume.Entry entry : volume.list(folder)) {
      SegmentPaths.baseOffsetOf(entry.name(), SegmentPaths.LOG)
          .ifPresent(base -> sizes.put(base, entry.sizeBytes()));
    }
    return sizes;
  }

  /** The offset to fetch next. */
  public long nextOffset() {
    return nextOffset;
  }

  /** The offset up to which the fetched batches match this log. */
  public long exactOffset() {
    return exactOffset;
  }

  /** The additional disk space that the pass needs. */
  public long addedBytes() {
    return Math.max(0, files.values().stream().mapToLong(it -> it).sum() - range.fileBytes());
  }

  /** Processes the batches of one fetch. Returns whether to fetch more. */
  public boolean take(Volume volume, ByteBuffer fetched) throws IOException {
    long before = nextOffset;
    for (RecordBatch batch : RecordBatches.withPartialTail(fetched)) {
      if (nextOffset >= range.end()) {
        break;
      }
      if (!batch.isCrcValid()) {
        throw new DamagedSegmentException(folder, 0, nextOffset);
      }
      if (exactOffset == nextOffset && isOwn(batch)) {
        add(volume, batch, fetched.slice(batch.position(), batch.sizeBytes()));
      }
      nextOffset = Math.max(nextOffset, batch.nextOffset());
    }
    return nextOffset > before && nextOffset < range.end();
  }

  /**
   * Whether a fetched batch matches this log. The check is looser before the log's start, because a
   * log may start mid-batch and keeps no epochs from before its start.
   */
  private boolean isOwn(RecordBatch batch) {
    boolean isBeforeStart = range.place() == Place.BEFORE_START;
    return !batch.isLegacy()
        && (batch.baseOffset() == nextOffset
            || (isBeforeStart && files.isEmpty() && batch.baseOffset() < nextOffset))
        && batch.recordCount() == batch.nextOffset() - batch.baseOffset()
        && batch.nextOffset() <= range.end()
        && (isBeforeStart
            ? batch.partitionLeaderEpoch() <= epochs.epochAt(range.end()).orElse(Integer.MAX_VALUE)
            : batch.partitionLeaderEpoch() == epochs.epochAt(batch.lastOffset()).orElse(-1));
  }

  private void add(Volume volume, RecordBatch batch, ByteBuffer bytes) throws IOException {
    if (files.isEmpty() || files.lastEntry().getValue() + bytes.remaining() > segmentBytes) {
      files.put(batch.baseOffset(), 0L);
    }
    long position = files.lastEntry().getValue();
    files.put(files.lastKey(), position + bytes.remaining());
    learned.assign(batch.partitionLeaderEpoch(), Math.max(range.start(), batch.baseOffset()));
    exactOffset = batch.nextOffset();
    if (writes) {
      write(volume, new SegmentPaths(folder, files.lastKey()), position, bytes);
    }
  }

  private static void write(Volume volume, SegmentPaths paths, long position, ByteBuffer bytes)
      throws IOException {
    if (position == 0 && !volume.exists(paths.log())) {
      // Write an invalid checksum, so that the next open rebuilds the transaction index.
      volume.replace(paths.transactionChecksum(), ByteBuffer.allocate(2 * Integer.BYTES));
    }
    try (VolumeFile file = volume.open(paths.log(), OpenMode.WRITE)) {
      file.write(position, bytes);
    }
  }

  /**
   * Makes a complete pass durable, and deletes derived files so that the next open rebuilds them.
   */
  public void finish(Volume volume) throws IOException {
    if (exactOffset < range.end()) {
      throw new IOException("The replica no longer has offset " + exactOffset);
    }
    for (Map.Entry<Long, Long> size : files.entrySet()) {
      SegmentPaths paths = new SegmentPaths(folder, size.getKey());
      try (VolumeFile file = volume.open(paths.log(), OpenMode.WRITE)) {
        file.truncateDurably(size.getValue());
      }
      volume.delete(paths.offsetIndex());
      volume.delete(paths.timeIndex());
    }
    if (range.place() == Place.BEFORE_START) {
      volume.syncDirectory(folder);
      epochs.entries().forEach(entry -> learned.assign(entry.epoch(), entry.startOffset()));
      new EpochCheckpoint(volume, folder).write(learned);
    } else {
      deleteLaterSnapshots(volume);
    }
    if (range.place() == Place.BEFORE_START
        || MissingSegments.isNotedFrom(volume, folder, range.start())) {
      MissingSegments.forget(volume, folder);
    }
    volume.syncDirectory(folder);
  }

  /** Deletes later producer snapshots, which may have been built from the corrupt batches. */
  private void deleteLaterSnapshots(Volume volume) throws IOException {
    List<String> names = volume.list(folder).stream().map(Volume.Entry::name).toList();
    for (long offset :
        MissingSegments.bases(names, SegmentPaths.PRODUCER_SNAPSHOT)
            .tailSet(range.start(), false)) {
      volume.delete(new SegmentPaths(folder, offset).producerSnapshot());
    }
  }
}
