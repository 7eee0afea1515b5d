package io.barnabas.log.journal;

import io.barnabas.environment.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renames the journal files that an earlier copy has left, so that none is replayed. Blocking. */
public final class StaleJournal {
  private static final Logger LOG = LoggerFactory.getLogger(StaleJournal.class);

  private StaleJournal() {}

  private record Dated(Path path, long modifiedMs) {}

  /** The file that each start and commit writes, and a clean shutdown deletes. */
  public static Path checkpointIn(Path directory) {
    return new JournalCheckpoint(directory).path();
  }

  /** Moves the whole journal aside, which matches the state after a clean shutdown. */
  public static void setAsideAll(Volume volume, Path directory) throws IOException {
    keepOnly(volume, directory, JournalExtent.EMPTY);
    new JournalCheckpoint(directory).delete(volume);
  }

  /**
   * Keeps only the files within the checkpoint's extent, or all if the checkpoint is unreadable.
   */
  public static void setAsideOtherRuns(Volume volume, Path directory) throws IOException {
    Optional<JournalExtent> needed = new JournalCheckpoint(directory).read(volume);
    if (needed.isPresent()) {
      keepOnly(volume, directory, needed.get());
    }
  }

  /**
   * Sequence numbers restart after a clean shutdown, so of two files with the same number the newer
   * is kept.
   */
  private static void keepOnly(Volume volume, Path directory, JournalExtent needed)
      throws IOException {
    List<Dated> files = new ArrayList<>();
    for (Volume.Entry entry : volume.list(directory)) {
      if (!entry.isFolder() && entry.name().endsWith(JournalFormat.SUFFIX)) {
        Path path = directory.resolve(entry.name());
        files.add(new Dated(path, volume.lastModifiedMs(path)));
      }
    }
    files.sort(Comparator.comparingLong(Dated::modifiedMs).reversed());

    Set<Long> kept = new HashSet<>();
    for (Dated file : files) {
      JournalFormat.FileHeader header = JournalScan.header(volume, file.path());
      boolean isNeeded =
          header == null
              ? needed.fileCount() > 0 // recovery may still read its commits
              : header.sequence() >= needed.firstSequence()
                  && header.sequence() <= needed.lastSequence()
                  && kept.add(header.sequence());
      if (!isNeeded) {
        LOG.warn("Not replaying {}: it is not part of the last copy's journal", file.path());
        volume.move(file.path(), directory.resolve(file.path().getFileName() + ".stale"));
      }
    }
    volume.syncDirectory(directory);
  }
}
