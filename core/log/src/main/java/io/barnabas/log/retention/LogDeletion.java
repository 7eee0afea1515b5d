package io.barnabas.log.retention;

import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.FileChange;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.state.LogLanes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;

/** Deletes the folder of a log that is not used any more. */
public final class LogDeletion {
  private LogDeletion() {}

  /**
   * Completes when the folder has a name that no partition has; its files go after that.
   *
   * @param lanes of the log
   */
  public static CompletionStage<Void> run(Shard shard, LogLanes lanes, LogIdentity identity) {
    Path folder = identity.folder();
    Path doomed =
        folder.resolveSibling(
            PartitionFolder.deletedName(identity.topicPartition(), shard.randomness().nextUuid()));
    Lane deletions =
        shard
            .disk()
            .of(identity.directory())
            .scheduler(shard.clock())
            .lane(shard, DiskUse.DELETION, lanes.flush());
    return lanes
        .write()
        .submit(FileChange.work(volume -> moveAway(volume, identity, doomed)))
        .thenAccept(
            _ -> Stages.watch(deletions.submit(volume -> volume.deleteRecursively(doomed))));
  }

  /** An earlier attempt may have moved the folder, and then failed to make that durable. */
  private static void moveAway(Volume volume, LogIdentity identity, Path doomed)
      throws IOException {
    new FolderOwner(volume, identity).moveTo(doomed);
    volume.syncDirectory(identity.directory());
  }
}
