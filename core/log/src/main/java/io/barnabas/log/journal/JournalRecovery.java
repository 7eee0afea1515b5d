package io.barnabas.log.journal;

import io.barnabas.environment.ReserveFile;
import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.DataLoss;
import io.barnabas.log.folder.DataLossMarker;
import io.barnabas.log.segment.FileCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journal as found at startup, and whether committed entries are missing. Blocking. */
record JournalRecovery(JournalFiles files, RecoveredEntries entries, DataLoss loss) {
  private static final Logger LOG = LoggerFactory.getLogger(JournalRecovery.class);

  /**
   * Compares the journal files with their checkpoint, and writes a new checkpoint.
   *
   * @param isNeeded whether logs may depend on the journal
   * @param isStale true after a clean shutdown, which deletes the journal, so that any files are
   *     from an earlier copy
   */
  static JournalRecovery run(
      Volume volume, Path folder, JournalTerms terms, boolean isNeeded, boolean isStale)
      throws IOException {
    ReserveFile reserve = new ReserveFile(folder);
    reserve.makeRoom(volume, 0);
    reserve.grow(volume, 0);
    RecoveredEntries entries = new RecoveredEntries();
    JournalScan scan = new JournalScan(volume, folder, isStale ? new RecoveredEntries() : entries);
    JournalScan.Found found = scan.run();
    if (!entries.keys().isEmpty()) {
      LOG.info("Replaying the journal of {}: entries of {} logs", folder, entries.keys().size());
    }
    JournalCheckpoint checkpoint = new JournalCheckpoint(folder);
    if (checkpoint.exists(volume)) {
      entries.noteGapsAreCovered();
    }
    DataLoss fresh =
        isNeeded ? scan.loss().or(checkpoint.check(volume, found.files())) : DataLoss.NONE;
    DataLoss loss = new DataLossMarker(folder).add(volume, fresh);
    if (loss.isLikely()) {
      LOG.error("Log directory {} may have lost acknowledged records: {}", folder, loss.reason());
      entries.noteLoss();
    }
    if (fresh.isLikely()) {
      keepAside(volume, scan, found);
    }
    if (!found.files().isEmpty()) {
      syncLastWrite(volume, folder, found.files().getLast());
    }
    if (isStale && !found.files().isEmpty()) {
      LOG.warn("The journal of {} is not replayed: it is older than the clean shutdown", folder);
    }
    if (isStale) {
      new FlushedOffsets(folder).delete(volume);
    }
    FlushedOffsets flushed = FlushedOffsets.read(volume, folder);
    flushed.all().forEach(entries::addFlushed);
    JournalFiles files =
        new JournalFiles(folder, terms, found, entries, checkpoint, flushed, isStale);
    try {
      files.checkpoint(volume);
    } catch (IOException e) {
      LOG.warn("The journal checkpoint of {} can't be written yet: {}", folder, e.toString());
    }
    return new JournalRecovery(files, entries, loss);
  }

  /**
   * Rewrites and syncs the last commit. The previous run may have stopped before the sync, or the
   * sync may have failed, after which Linux treats the pages as clean. The new checkpoint will
   * include that commit, so losing it in a power cut would look like data loss.
   */
  private static void syncLastWrite(Volume volume, Path folder, JournalScan.FoundFile last)
      throws IOException {
    try (VolumeFile file = volume.open(last.path(), OpenMode.WRITE)) {
      long end = Math.min(last.end(), file.size());
      FileCopy.copy(file, last.lastCommit(), end, file, last.lastCommit());
      file.sync();
    }
    volume.syncDirectory(folder);
  }

  /** Keeps one copy of each suspect journal file, because the originals will be reused. */
  private static void keepAside(Volume volume, JournalScan scan, JournalScan.Found found) {
    Set<Path> suspects = new TreeSet<>(scan.corruptFiles());
    suspects.addAll(found.unused());
    if (suspects.isEmpty() && !found.files().isEmpty()) {
      suspects.add(found.files().getLast().path());
    }
    for (Path path : suspects) {
      Path copy = path.resolveSibling(path.getFileName() + ".corrupt");
      try (VolumeFile from = volume.open(path, OpenMode.READ);
          VolumeFile to = volume.open(copy, OpenMode.TRUNCATE)) {
        FileCopy.copy(from, 0, from.size(), to, 0);
        to.sync();
        LOG.warn("A copy of {} is kept as {}", path, copy);
      } catch (IOException e) {
        LOG.warn("No copy of {} can be kept: {}", path, e.toString());
      }
    }
  }
}
