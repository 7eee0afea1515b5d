package io.barnabas.log.directory;

import io.barnabas.environment.Volume;
import io.barnabas.log.LogException;
import io.barnabas.log.journal.StaleJournal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds stale files in a log directory that was copied over an earlier copy, as by a second rsync
 * pass without {@code --delete}. Where several passes had a file of the same name, the last pass's
 * file is assumed to have won. Without evidence of an earlier pass no file counts as stale, so an
 * operator can put files back. Blocking.
 */
public final class EarlierCopy {
  private static final Logger LOG = LoggerFactory.getLogger(EarlierCopy.class);

  private final Volume volume;
  private final Path directory;
  private final Generations generations;
  private final Optional<CleanShutdownMark> mark;

  EarlierCopy(Volume volume, Path directory, List<Volume.Entry> entries) throws IOException {
    this.volume = volume;
    this.directory = directory;
    generations = new Generations(volume, directory, entries);
    Optional<CleanShutdownMark> found = CleanShutdownMark.read(volume, directory);
    mark = found.isPresent() && isOfLastPass(found.get()) ? found : Optional.empty();
  }

  /** Whether the directory has files of an earlier copy for the next start to clear. Read-only. */
  public static boolean isIn(Volume volume, Path directory) throws IOException {
    EarlierCopy copy = new EarlierCopy(volume, directory, volume.list(directory));
    return copy.generations.areMixed() || copy.inventory().isPresent();
  }

  /**
   * Whether the mark came with the last copy pass. A newer journal checkpoint normally shows a
   * later start of the source broker, but a broker that ran on the copy also writes one.
   */
  private boolean isOfLastPass(CleanShutdownMark found) throws IOException {
    boolean isNewest = !found.isOlderThan(volume, StaleJournal.checkpointIn(directory));
    return (generations.areMixed() && found.hasGeneration())
        ? found.isOfLastRun(volume) && (isNewest || generations.haveDiverged())
        : isNewest;
  }

  /** The clean shutdown mark, or empty if the last copy pass did not follow a clean shutdown. */
  Optional<CleanShutdownMark> mark() {
    return mark;
  }

  Generations generations() {
    return generations;
  }

  /**
   * The last pass's inventory, if there was an earlier pass. A journal beside the mark proves an
   * earlier pass, because a clean shutdown deletes the journal.
   */
  private Optional<ByteBuffer> inventory() throws IOException {
    return mark.isPresent()
            && (generations.areMixed() || volume.exists(StaleJournal.checkpointIn(directory)))
            && mark.get().isOfLastRun(volume)
        ? mark.get().inventory(volume)
        : Optional.empty();
  }

  /**
   * Moves the stale files aside, and only then removes the evidence of the earlier copy. Returns
   * whether an inventory identified the files.
   *
   * @throws LogException.StorageFailure if stale files cannot be distinguished from current ones
   */
  boolean clear() throws IOException {
    Optional<ByteBuffer> inventory = inventory();
    if (inventory.isPresent()) {
      LOG.info("Removing stale files of an earlier copy from {}", directory);
      Inventory.setAsideOthers(volume, directory, inventory.get());
      StaleJournal.setAsideAll(volume, directory);
    } else if (generations.haveDiverged()) {
      throw new LogException.StorageFailure(
          ("%s was copied over an earlier copy, and its stale files can't be distinguished from current"
                  + " ones. Copy it again with rsync --delete, or after a clean shutdown. If the"
                  + " original is gone, delete %s to start anyway: deleted records may come back")
              .formatted(directory, directory.resolve(Generations.FILE_NAME)),
          null);
    } else if (generations.areMixed() && mark.isEmpty()) {
      StaleJournal.setAsideOtherRuns(volume, directory);
    }
    generations.unmix(volume);
    return inventory.isPresent();
  }
}
