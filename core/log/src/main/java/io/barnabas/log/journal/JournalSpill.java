package io.barnabas.log.journal;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.MalformedFileException;
import io.barnabas.log.segment.FileCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Stores the journaled appends of a log that fails to open, in a file in the log's folder. Left in
 * the journal, they would prevent the reuse of all later journal files. Each append is stored as
 * its span, its size and its batches. Blocking.
 */
public record JournalSpill(Volume volume, Path folder) {
  private static final int HEADER_BYTES = 5 * Long.BYTES + Integer.BYTES;

  private Path file() {
    return folder.resolve("journal-entries");
  }

  /**
   * Writes the file durably. An existing file is kept, as the journal may have lost entries since.
   */
  public void write(RecoveredLog log) throws IOException {
    if (!volume.exists(file())) {
      Path temporary = folder.resolve(file().getFileName() + ".tmp");
      try (VolumeFile target = volume.open(temporary, OpenMode.TRUNCATE)) {
        for (RecoveredAppend append : log.appends()) {
          copy(append, target);
        }
        target.sync();
      }
      volume.move(temporary, file());
    }
    volume.syncDirectory(folder);
    volume.syncDirectory(folder.resolveSibling(""));
  }

  private void copy(RecoveredAppend append, VolumeFile target) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    JournalFormat.putSpan(header, append.span());
    target.write(target.size(), header.putInt(append.sizeBytes()).flip());
    try (VolumeFile source = volume.open(append.file(), OpenMode.READ)) {
      FileCopy.copy(
          source, append.position(), append.position() + append.sizeBytes(), target, target.size());
    }
  }

  /**
   * Returns empty if the file does not exist. The log is marked as truncated, so that opening it
   * syncs all segments.
   */
  public Optional<RecoveredLog> read() throws IOException {
    if (!volume.exists(file())) {
      return Optional.empty();
    }
    PackedAppends appends = new PackedAppends();
    try (VolumeFile source = volume.open(file(), OpenMode.READ)) {
      for (long at = 0; at < source.size(); at += HEADER_BYTES + appends.getLast().sizeBytes()) {
        appends.add(appendAt(source, at));
      }
    }
    long recoveryPoint = appends.isEmpty() ? 0 : appends.getLast().span().recoveryPoint();
    return Optional.of(
        new RecoveredLog(
            appends, true, recoveryPoint, true, "the journal did not have them", true, 0));
  }

  private RecoveredAppend appendAt(VolumeFile source, long at) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    source.read(header, at);
    header.rewind();
    JournalSpan span =
        new JournalSpan(
            header.getLong(),
            header.getLong(),
            header.getLong(),
            header.getLong(),
            header.getLong());
    int sizeBytes = header.getInt();
    boolean isMark = at == 0 && span.isSyncMark() && span.baseOffset() > 0;
    if (sizeBytes < (isMark ? 0 : 1) || at + HEADER_BYTES + sizeBytes > source.size()) {
      throw new MalformedFileException(file(), "corrupt at position " + at);
    }
    return new RecoveredAppend(file(), at + HEADER_BYTES, sizeBytes, span);
  }

  /** Deletes the file durably. Call once the appends are synced in segments. */
  public void delete() throws IOException {
    volume.delete(file());
    volume.syncDirectory(folder);
  }
}
