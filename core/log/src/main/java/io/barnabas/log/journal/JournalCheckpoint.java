package io.barnabas.log.journal;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.DataLoss;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores the journal's extent in a separate file, so that a deleted or truncated journal can be
 * detected. Blocking.
 *
 * <p>The file has two slots. The first is synced whenever the set of needed files changes. The
 * second is written after every commit and not synced: it is exact after the process was killed,
 * and a lower bound after a power cut.
 */
final class JournalCheckpoint {
  private static final String FILE_NAME = Journal.CHECKPOINT_FILE;
  private static final int UNSYNCED_AT = 512;

  private final Path folder;
  private @Nullable VolumeFile file;

  JournalCheckpoint(Path folder) {
    this.folder = folder;
  }

  Path path() {
    return folder.resolve(FILE_NAME);
  }

  boolean exists(Volume volume) throws IOException {
    return volume.exists(path());
  }

  /** Checks whether any part of the previous run's journal is missing. */
  DataLoss check(Volume volume, List<JournalScan.FoundFile> found) throws IOException {
    return read(volume)
        .map(extent -> extent.missingFrom(found))
        .orElseGet(() -> DataLoss.possible(path() + " is missing or corrupt"));
  }

  Optional<JournalExtent> read(Volume volume) throws IOException {
    ByteBuffer content = exists(volume) ? volume.readFully(path()) : ByteBuffer.allocate(0);
    Optional<JournalExtent> synced = JournalExtent.decode(content, 0);
    return JournalExtent.decode(content, UNSYNCED_AT)
        .filter(it -> synced.isEmpty() || it.lastSequence() >= synced.get().lastSequence())
        .or(() -> synced);
  }

  void writeDurably(Volume volume, JournalExtent extent) throws IOException {
    VolumeFile opened = open(volume);
    opened.write(0, extent.encode());
    opened.write(UNSYNCED_AT, extent.encode());
    opened.sync();
  }

  void write(Volume volume, JournalExtent extent) throws IOException {
    open(volume).write(UNSYNCED_AT, extent.encode());
  }

  private VolumeFile open(Volume volume) throws IOException {
    if (file == null) {
      boolean isNew = !exists(volume);
      file = volume.open(path(), OpenMode.WRITE);
      if (isNew) {
        volume.syncDirectory(folder);
      }
    }
    return file;
  }

  void close() throws IOException {
    VolumeFile opened = file;
    file = null;
    if (opened != null) {
      opened.close();
    }
  }

  void delete(Volume volume) throws IOException {
    volume.delete(path());
  }
}
