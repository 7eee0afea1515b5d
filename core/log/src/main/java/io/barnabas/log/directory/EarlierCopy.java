package io.barnabas.log.directory;

import io.barnabas.environment.Internal;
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
 * Decides what an earlier copy has left in a log directory, as a second rsync without {@code
 * --delete} does. Of each name the directory has the last pass's file, if that pass had one.
 * Without evidence of an earlier pass nothing is stale, so an operator may put files back.
 * Blocking.
 */
@Internal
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

  /** Whether a directory's next start has to clear an earlier copy. Changes nothing. */
  public static boolean isIn(Volume volume, Path directory) throws IOException {
    EarlierCopy copy = new EarlierCopy(volume, directory, volume.list(directory));
    return copy.generations.areMixed() || copy.inventory().isPresent();
  }

  /** Each start writes the journal's checkpoint, but so does a broker that ran on the copy. */
  private boolean isOfLastPass(CleanShutdownMark found) throws IOException {
    boolean isNewest = !found.isOlderThan(volume, StaleJournal.checkpointIn(directory));
    return (generations.areMixed() && found.hasGeneration())
        ? found.isOfLastRun(volume) && (isNewest || generations.haveDiverged())
        : isNewest;
  }

  /** Empty if the last pass did not follow a clean shutdown. */
  Optional<CleanShutdownMark> mark() {
    return mark;
  }

  Generations generations() {
    return generations;
  }

  /** The last pass's inventory, if there was an earlier pass. A clean shutdown has no journal. */
  private Optional<ByteBuffer> inventory() throws IOException {
    return mark.isPresent()
            && (generations.areMixed() || volume.exists(StaleJournal.checkpointIn(directory)))
            && mark.get().isOfLastRun(volume)
        ? mark.get().inventory(volume)
        : Optional.empty();
  }

  /**
   * Sets the stale files aside, and the evidence last. Returns whether an inventory has told them.
   *
   * @throws LogException.StorageFailure if stale files could pass for current ones
   */
  boolean clear() throws IOException {
    Optional<ByteBuffer> inventory = inventory();
    if (inventory.isPresent()) {
      LOG.info("Clearing {} of what an earlier copy has left", directory);
      Inventory.setAsideOthers(volume, directory, inventory.get());
      StaleJournal.setAsideAll(volume, directory);
    } else if (generations.haveDiverged()) {
      throw new LogException.StorageFailure(
          ("%s was copied over an earlier copy, and its stale files can't be told from current"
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
