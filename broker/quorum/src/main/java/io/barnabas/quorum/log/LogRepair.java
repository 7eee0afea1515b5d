package io.barnabas.quorum.log;

import io.barnabas.environment.Volume;
import io.barnabas.metadata.store.LogEnd;
import io.barnabas.metadata.store.LogEndCheckpoint;
import io.barnabas.metadata.store.MetadataLogCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a corrupt metadata log aside, so that it is fetched again. The checkpoint keeps the old
 * log's end until the new log reaches it, because this node has acknowledged those records and must
 * vote accordingly. The methods block. Not thread-safe.
 */
public final class LogRepair implements DiskRaftLog.EndListener {
  private static final Logger log = LoggerFactory.getLogger(LogRepair.class);
  private static final String QUARANTINE = "corrupt-";
  private static final int MAX_QUARANTINES = 3;

  private final Volume volume;
  private final Path folder;
  private LogEndCheckpoint checkpoint;
  private boolean isWritten;
  private boolean isUnderWay;

  private LogRepair(Volume volume, Path folder, LogEndCheckpoint checkpoint) {
    this.volume = volume;
    this.folder = folder;
    this.checkpoint = checkpoint;
  }

  /**
   * Verifies the log before it is opened.
   *
   * @throws MetadataStoreException if a controller's log is corrupt, and is either the only copy or
   *     of unknown length
   */
  public static LogRepair check(Volume volume, Path folder, boolean isController)
      throws IOException {
    LogRepair repair =
        new LogRepair(
            volume,
            folder,
            LogEndCheckpoint.read(volume, folder)
                .orElse(new LogEndCheckpoint(LogEnd.EMPTY, false)));
    Optional<String> corruption = MetadataLogCheck.findCorruption(volume, folder);
    if (corruption.isPresent()) {
      if (isController && !repair.isReplicated()) {
        throw MetadataLogCheck.refusal(corruption.get(), folder);
      }
      log.error(
          "{}. The corrupt log is kept in {}, and fetched again from the quorum",
          corruption.get(),
          repair.quarantine());
      repair.isUnderWay = true;
    }
    return repair;
  }

  /**
   * Moves the log's files aside. If an interrupted repair starts over, the files from the first
   * attempt are kept.
   */
  private Path quarantine() throws IOException {
    Path aside =
        folder.resolve(
            String.format(Locale.ROOT, "%s%020d", QUARANTINE, checkpoint.end().offset()));
    List<String> names = volume.list(folder).stream().map(Volume.Entry::name).toList();
    volume.createDirectories(aside);
    volume.syncDirectory(folder);
    for (String name : names.stream().filter(MetadataLogCheck::holdsRecords).toList()) {
      if (volume.exists(aside.resolve(name))) {
        volume.delete(folder.resolve(name));
      } else {
        volume.move(folder.resolve(name), aside.resolve(name));
      }
    }
    volume.syncDirectory(aside);
    volume.syncDirectory(folder);
    List<Path> earlier =
        names.reversed().stream()
            .filter(name -> name.startsWith(QUARANTINE))
            .map(folder::resolve)
            .filter(it -> !it.equals(aside))
            .toList();
    for (int i = MAX_QUARANTINES - 1; i < earlier.size(); i++) {
      volume.deleteRecursively(earlier.get(i));
    }
    return aside;
  }

  public boolean isUnderWay() {
    return isUnderWay;
  }

  /** Returns the acknowledged log end, which during a repair is the end of the lost log. */
  public LogEnd acknowledgedEnd() {
    return checkpoint.end();
  }

  /**
   * Whether a log that ends at {@code other} lacks records that this node has acknowledged and
   * lost.
   */
  public boolean lacksLostRecords(LogEnd other) {
    return isUnderWay && other.isBefore(checkpoint.end());
  }

  /** Whether other controllers have the log too. */
  public boolean isReplicated() {
    return checkpoint.isReplicated();
  }

  /** Ignored during a repair, because a partly fetched log has an outdated voter set. */
  public void noteReplicated(boolean isReplicated) {
    if (!isUnderWay) {
      write(new LogEndCheckpoint(checkpoint.end(), isReplicated));
    }
  }

  @Override
  public void onDurableEnd(LogEnd end) {
    if (lacksLostRecords(end)) {
      return;
    }
    write(new LogEndCheckpoint(end, isReplicated()));
    if (isUnderWay) {
      isUnderWay = false;
      log.info("The metadata log in {} is repaired, up to {}", folder, end);
    }
  }

  private void write(LogEndCheckpoint next) {
    if (isWritten && next.equals(checkpoint)) {
      return;
    }
    try {
      next.write(volume, folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    checkpoint = next;
    isWritten = true;
  }
}
