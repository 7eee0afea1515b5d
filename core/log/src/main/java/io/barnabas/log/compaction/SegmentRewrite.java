package io.barnabas.log.compaction;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.segment.IndexTail;
import io.barnabas.log.segment.SegmentIndex;
import io.barnabas.log.segment.SwapFiles;
import io.barnabas.record.CompactedBatch;
import io.barnabas.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Writes what compaction leaves of some segments into the {@code .cleaned} files of one. It ends at
 * the offset where they ended, if need be with a batch without records: so a gap between two
 * segments always means that something was lost, and the last segment always tells where the log
 * ends.
 */
final class SegmentRewrite implements CleaningStep {
  private static final int WRITE_BYTES = 256 << 10;

  /** Write-back runs beside the cleaning. Syncs bound its backlog, behind which commits wait. */
  private static final int SYNC_BYTES = 4 << 20;

  private final CleaningSource source;
  private final BatchRetention retention;
  private final SwapFiles files;
  private final int indexIntervalBytes;
  private final SegmentIndex index;
  private final ByteBuffer pending = ByteBuffer.allocate(WRITE_BYTES);
  private @Nullable ByteBuffer lastDropped;
  private long sizeBytes;
  private boolean begun;
  private boolean finished;

  /**
   * @param files of the segment that takes the place of those in the source
   */
  SegmentRewrite(
      CleaningSource source, BatchRetention retention, SwapFiles files, int indexIntervalBytes) {
    this.source = source;
    this.retention = retention;
    this.files = files;
    this.indexIntervalBytes = indexIntervalBytes;
    this.index = SegmentIndex.empty(files.target().baseOffset());
  }

  /** Bytes of the new log file; final when there are no slices left. */
  long sizeBytes() {
    return sizeBytes;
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
      if (sizeBytes / SYNC_BYTES > startBytes / SYNC_BYTES) {
        log.sync();
      } else if (sizeBytes > startBytes) {
        log.cache().startWriteBack(startBytes, sizeBytes - startBytes);
      }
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
  }

  private void finish(Volume volume) throws IOException {
    try (VolumeFile log = openLog(volume)) {
      if (lastDropped != null) {
        long position = sizeBytes;
        note(RecordBatch.at(lastDropped, 0));
        log.write(position, lastDropped);
      }
      log.sync();
    }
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
