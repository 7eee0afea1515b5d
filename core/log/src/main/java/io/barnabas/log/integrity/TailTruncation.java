package io.barnabas.log.integrity;

import io.barnabas.environment.Volume;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.segment.BatchScanner;
import io.barnabas.log.segment.FileCopy;
import io.barnabas.log.segment.LogFolder;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Truncates a flushed and closed log, and moves the removed records into a {@link Quarantine}. The
 * name of an empty marker file records the truncation until it is finished, and each step is safe
 * to repeat after a crash. Blocking.
 */
public record TailTruncation(LogIdentity log, long timeMs, long offset, Rest rest) {
  private static final Pattern MARKER =
      Pattern.compile("pending-cut-(\\d{1,18})-(\\d{1,18})-(PREFIX|EMPTY|LOST)");

  /** What remains of the log after the truncation. */
  public enum Rest {
    PREFIX,
    /** The log restarts empty at the truncation offset. */
    EMPTY,
    /** The log restarts empty at offset 0, and lacks committed records. */
    LOST
  }

  /**
   * The offsets to checkpoint after the truncation.
   *
   * @param endOffset the expected log end offset; a log that opens shorter has lost records
   * @param hasTail whether {@link #folder} holds records
   */
  public record Result(StartPoint start, long endOffset, boolean hasTail) {}

  public static Optional<TailTruncation> pending(Volume volume, LogIdentity log)
      throws IOException {
    if (!volume.exists(log.folder())) {
      return Optional.empty();
    }
    new FolderOwner(volume, log).require();
    // Sync first: a deleted marker could otherwise reappear and truncate newer records.
    volume.syncDirectory(log.folder());
    return volume.list(log.folder()).stream()
        .map(it -> MARKER.matcher(it.name()))
        .filter(Matcher::matches)
        .findFirst()
        .map(
            it ->
                new TailTruncation(
                    log,
                    Long.parseLong(it.group(1)),
                    Long.parseLong(it.group(2)),
                    Rest.valueOf(it.group(3))));
  }

  /** The quarantine folder for the removed records. */
  public Path folder() {
    return new Quarantine(log, Quarantine.Reason.DIVERGED, timeMs).folder();
  }

  private Path marker() {
    return log.folder().resolve("pending-cut-" + timeMs + "-" + offset + "-" + rest);
  }

  /** Creates the marker file, which is durable once {@link #pending} has found it. */
  public void begin(Volume volume) throws IOException {
    volume.open(marker(), Volume.OpenMode.WRITE).close();
  }

  /** Truncates the log. Whole segments are renamed, so only a split segment needs extra space. */
  public Result run(Volume volume, StartPoint before) throws IOException {
    LogFolder files = LogFolder.inspect(volume, log.folder());
    for (var segment : files.segmentBytes().tailMap(rest == Rest.PREFIX ? offset : 0).entrySet()) {
      Path file = files.paths(segment.getKey()).log();
      if (segment.getValue() == 0) {
        volume.delete(file);
      } else {
        volume.move(file, target(volume, segment.getKey()));
      }
    }
    if (volume.exists(folder())) {
      volume.syncDirectory(folder());
    }
    Result result = rest == Rest.PREFIX ? keepPrefix(volume, before) : beginAnew(volume);
    volume.syncDirectory(log.folder());
    return result;
  }

  private Path target(Volume volume, long baseOffset) throws IOException {
    volume.createDirectories(folder());
    volume.syncDirectory(log.directory());
    return new SegmentPaths(folder(), baseOffset).log();
  }

  private Result beginAnew(Volume volume) throws IOException {
    for (Volume.Entry entry : volume.list(log.folder())) {
      Path file = log.folder().resolve(entry.name());
      if (!entry.isFolder()
          && !file.equals(marker())
          && !entry.name().equals(PartitionMetadata.FILE_NAME)) {
        volume.delete(file);
      }
    }
    long start = rest == Rest.LOST ? 0 : offset;
    volume.open(new SegmentPaths(log.folder(), start).log(), Volume.OpenMode.WRITE).close();
    return new Result(new StartPoint(start, offset, false), offset, volume.exists(folder()));
  }

  /**
   * Keeps the records below the offset. The next open recovers the last segment, which rebuilds its
   * indexes, the leader epochs and the producer state.
   */
  private Result keepPrefix(Volume volume, StartPoint before) throws IOException {
    LogFolder files = LogFolder.inspect(volume, log.folder());
    SegmentPaths last =
        files.paths(files.segmentBytes().isEmpty() ? offset : files.segmentBytes().lastKey());
    long end = split(volume, last);
    volume.delete(last.offsetIndex());
    volume.delete(last.timeIndex());
    files.deleteSnapshotsAbove(volume, end);
    if (MissingSegments.isNotedFrom(volume, log.folder(), offset)) {
      MissingSegments.forget(volume, log.folder());
    }
    return new Result(
        new StartPoint(
            Math.min(before.logStartOffset(), offset),
            last.baseOffset(),
            Math.min(before.cleanedOffset(), end),
            false),
        end,
        volume.exists(folder()));
  }

  /**
   * Splits the segment and returns its new end offset, which is lower than the truncation offset if
   * a batch spans that offset.
   */
  private long split(Volume volume, SegmentPaths segment) throws IOException {
    try (VolumeFile file = volume.open(segment.log(), Volume.OpenMode.WRITE)) {
      BatchScanner scanner = new BatchScanner(file, 0, file.size());
      long end = segment.baseOffset();
      long position = 0;
      RecordBatch batch = scanner.next();
      for (; batch != null && batch.nextOffset() <= offset; batch = scanner.next()) {
        end = batch.nextOffset();
        position = scanner.end();
      }
      // A failed truncation leaves one extra byte, which is not corruption.
      boolean isCorrupt = batch == null ? position + 1 < file.size() : batch.baseOffset() != end;
      if (position < file.size()) {
        copy(volume, file, position, target(volume, end));
      }
      file.truncateDurably(position);
      return isCorrupt ? offset : end;
    }
  }

  /** Copies a segment's end. May use half of the disk reserve, as the truncation frees it again. */
  private void copy(Volume volume, VolumeFile from, long position, Path target) throws IOException {
    Path partial = folder().resolve("partial.tmp");
    volume.delete(partial);
    if (!volume.exists(target)) {
      long neededBytes = 2 * (from.size() - position);
      if (neededBytes > volume.usableBytes(log.directory())) {
        throw new IOException(
            "setting its diverged records aside needs %d free bytes in %s"
                .formatted(neededBytes, log.directory()));
      }
      try (VolumeFile to = volume.open(partial, Volume.OpenMode.TRUNCATE)) {
        FileCopy.copy(from, position, from.size(), to, 0);
        to.sync();
      }
      volume.move(partial, target);
    }
    volume.syncDirectory(folder());
  }

  /** Deletes the marker. Call after the result is checkpointed, and before the log opens. */
  public void finish(Volume volume) throws IOException {
    volume.delete(marker());
    volume.syncDirectory(log.folder());
  }
}
