package io.barnabas.log.directory;

import io.barnabas.environment.Volume;
import io.barnabas.log.partition.LocalTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * An empty folder that keeps Apache Kafka from loading a log directory whose records may be only in
 * the journal or in the bucket. Kafka refuses to start beside a folder that is not a partition's,
 * and prints its name. Blocking.
 */
public record KafkaBarrier(Path directory) {
  public static final String NAME = "run-barnabas-rollback-before-starting-kafka";

  /**
   * Kafka opens the metadata log first, and could fail on it with an error that names no remedy.
   * Before it reads or changes that log, it takes the name of each such file for an offset.
   */
  private static final String IN_METADATA_LOG = NAME + ".cleaned";

  private static final Pattern UNFINISHED =
      Pattern.compile("missing-segments|awaits-bucket|pending-cut-.*");

  /** Whether a file in a partition's folder marks a repair or a restore that has not ended. */
  public static boolean marksUnfinishedWork(String fileName) {
    return UNFINISHED.matcher(fileName).matches();
  }

  /** Whether Kafka would serve a closed log without some of its records. */
  private static boolean isNeededFor(Volume volume, Inventory.Folder folder) throws IOException {
    return (folder.mayHaveRemoteCheckpoint()
            && volume.exists(folder.path().resolve(LocalTier.CHECKPOINT_FILE)))
        || (folder.items() == null
            && volume.exists(folder.path())
            && volume.list(folder.path()).stream().anyMatch(it -> marksUnfinishedWork(it.name())));
  }

  public boolean exists(Volume volume) throws IOException {
    return volume.exists(directory.resolve(NAME));
  }

  /** Whether any of the directories has the barrier. */
  public static boolean isInAny(Volume volume, List<Path> directories) throws IOException {
    for (Path directory : directories) {
      if (new KafkaBarrier(directory).exists(volume)) {
        return true;
      }
    }
    return false;
  }

  public void raise(Volume volume) throws IOException {
    volume.createDirectories(directory.resolve(NAME));
    volume.syncDirectory(directory);
  }

  /** A broker must start on a full disk too. */
  void tryToRaise(Volume volume) {
    try {
      raise(volume);
    } catch (IOException e) {
      LoggerFactory.getLogger(KafkaBarrier.class)
          .warn(
              "After a crash, nothing will keep Apache Kafka from starting on {} without the journal's records: {}",
              directory,
              e.toString());
    }
  }

  /** The caller syncs the directory. */
  public void lift(Volume volume) throws IOException {
    volume.deleteRecursively(directory.resolve(NAME));
  }

  /** Makes Kafka stop earlier, at the directory's metadata log, if there is one. */
  public void raiseInMetadataLog(Volume volume) throws IOException {
    Path folder = directory.resolve(DirectorySurvey.METADATA_FOLDER);
    if (volume.exists(folder) && !volume.exists(folder.resolve(IN_METADATA_LOG))) {
      volume.open(folder.resolve(IN_METADATA_LOG), Volume.OpenMode.WRITE).close();
      volume.syncDirectory(folder);
    }
  }

  public void liftInMetadataLog(Volume volume) throws IOException {
    Path folder = directory.resolve(DirectorySurvey.METADATA_FOLDER);
    if (volume.delete(folder.resolve(IN_METADATA_LOG))) {
      volume.syncDirectory(folder);
    }
  }

  void liftUnlessNeeded(Volume volume, List<Inventory.Folder> closed) throws IOException {
    for (Inventory.Folder folder : closed) {
      if (isNeededFor(volume, folder)) {
        return;
      }
    }
    lift(volume);
  }
}
