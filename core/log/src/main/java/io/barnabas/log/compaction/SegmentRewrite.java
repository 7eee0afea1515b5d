package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.IndexTail;
import io.barnabas.log.segment.Segment;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.record.CompactedBatch;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes what compaction leaves of some segments into the {@code .cleaned} files of one. The result
 * ends at the offset where they ended, if need be with an empty batch. So a gap between two
 * segments always means that something was lost.
 *
 * <p>Apache Kafka would serve an empty batch at a segment's end on its own, which stalls most
 * clients after a rollback. So if another rewrite follows, the empty batch goes into a separate
 * <em>placeholder</em> segment. That rewrite starts with the placeholder, and drops the batch.
 */
final class SegmentRewrite implements CleaningStep {
  private static final int WRITE_BYTES = 256 << 10;

  private final CleaningSource source;
  private final BatchRetention retention;
  private final SwapFiles files;
  private final int indexIntervalBytes;
  private final boolean isLast;
  private final SegmentIndex index;
  private final ByteBuffer pending = ByteBuffer.allocate(WRITE_BYTES);
  private @Nullable ByteBuffer lastDropped;
  private @Nullable SegmentPaths placeholder;
  private long nextOffset;
  private long sizeBytes;
  private boolean begun;
  private boolean finished;

  /**
   * @param files of the segment that takes the place of those in the source
   * @param isLast whether no other rewrite follows in this cleaning
   */
  SegmentRewrite(
      CleaningSource source,
      BatchRetention retention,
      SwapFiles files,
      int indexIntervalBytes,
      boolean isLast) {
    this.isLast = isLast;
    this.source = source;
    this.retention = retention;
    this.files = files;
    this.indexIntervalBytes = indexIntervalBytes;
    this.index = SegmentIndex.empty(files.target().baseOffset());
  }

  /** The new segments in offset order, once there are no slices left. */
  List<Segment> segments() {
    Segment cleaned = new Segment(files.target(), sizeBytes, null);
    return placeholder == null
        ? List.of(cleaned)
        : List.of(cleaned, new Segment(placeholder, RecordBatch.HEADER_BYTES, null));
  }

  /** Whether the last new segment is a placeholder, provided that another rewrite follows. */
  boolean endsInPlaceholder() {
    return lastDropped != null;
  }

  /** Deletes what an abandoned rewrite has written. Blocking. */
  void discard(Volume volume) throws IOException {
    // Once the swap is decided, recovery needs the placeholder to complete it.
    if (placeholder != null && volume.exists(files.cleanedLog())) {
      new SwapFiles(placeholder).discard(volume);
    }
    files.discard(volume);
  }

  @Override
  public long slice(Volume volume, int aboutBytes) throws IOException {
    if (finished) {
      return -1;
    }
    if (!source.isAtEnd()) {
      return copy(volume, aboutBytes);
    }
    finish(volume);
    finished = true;
    return 0;
  }

  private long copy(Volume volume, int aboutBytes) throws IOException {
    long startBytes = sizeBytes;
    pending.clear();
    try (VolumeFile log = openLog(volume)) {
      long read = source.read(volume, aboutBytes, batch -> retain(volume, batch, log));
      log.write(sizeBytes - pending.position(), pending.flip());
      log.cache().writeBack(startBytes, sizeBytes, volume.meter());
      return read + sizeBytes - startBytes;
    }
  }

  private VolumeFile openLog(Volume volume) throws IOException {
    VolumeFile log = volume.open(files.cleanedLog(), begun ? OpenMode.WRITE : OpenMode.TRUNCATE);
    begun = true;
    return log;
  }

  /** Small batches are gathered; a large one is written from where it is. */
  private boolean retain(Volume volume, RecordBatch batch, VolumeFile log) throws IOException {
    ByteBuffer bytes = retention.retain(volume, batch);
    if (bytes == null) {
      lastDropped = CompactedBatch.emptied(batch);
      return true;
    }
    lastDropped = null;
    long position = sizeBytes - pending.position();
    note(RecordBatch.at(bytes, 0));
    if (bytes.remaining() <= pending.remaining()) {
      pending.put(bytes);
    } else {
      log.write(position, pending.flip(), bytes);
      pending.clear();
    }
    return true;
  }

  private void note(RecordBatch batch) throws MalformedFileException {
    if (sizeBytes + batch.sizeBytes() > Integer.MAX_VALUE) {
      throw new MalformedFileException(files.cleanedLog(), "grew beyond 2^31 bytes");
    }
    index.onBatch(batch, (int) sizeBytes, indexIntervalBytes);
    sizeBytes += batch.sizeBytes();
    nextOffset = batch.nextOffset();
  }

  private void finish(Volume volume) throws IOException {
    try (VolumeFile log = openLog(volume)) {
      if (lastDropped != null && sizeBytes > 0 && !isLast) {
        writePlaceholder(volume, lastDropped);
      } else if (lastDropped != null) {
        long position = sizeBytes;
        note(RecordBatch.at(lastDropped, 0));
        log.write(position, lastDropped);
      }
      log.sync();
    }
    writeIndexes(volume, files, index);
    // Recovery takes any cleaned segment at the end offset for this rewrite's placeholder.
    if (placeholder != null
        || (sizeBytes > 0 && volume.delete(files.at(nextOffset).cleanedLog()))) {
      volume.syncDirectory(files.target().folder());
    }
  }

  private void writePlaceholder(Volume volume, ByteBuffer emptyBatch) throws IOException {
    SwapFiles next = files.at(nextOffset);
    placeholder = next.target();
    SegmentIndex nextIndex = SegmentIndex.empty(nextOffset);
    nextIndex.onBatch(RecordBatch.at(emptyBatch, 0), 0, indexIntervalBytes);
    write(volume, next.cleanedLog(), emptyBatch);
    writeIndexes(volume, next, nextIndex);
  }

  private static void writeIndexes(Volume volume, SwapFiles files, SegmentIndex index)
      throws IOException {
    IndexTail entries = index.finish();
    write(volume, files.cleanedOffsetIndex(), entries.offsets());
    write(volume, files.cleanedTimeIndex(), entries.times());
  }

  private static void write(Volume volume, Path path, ByteBuffer entries) throws IOException {
    try (VolumeFile file = volume.open(path, OpenMode.TRUNCATE)) {
      file.write(0, entries);
      file.sync();
    }
  }
}
