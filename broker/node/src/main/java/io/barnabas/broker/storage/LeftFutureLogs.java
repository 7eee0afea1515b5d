package io.barnabas.broker.storage;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settles at the start what moves between log directories have left. A copy whose partition has no
 * log any more was complete, and takes its place; one whose partition has a log was not, and is
 * begun anew. To be used on the shard that opened the directories, when it is known which logs
 * there are.
 */
record LeftFutureLogs(Shard shard, LogDirs logDirs, GivenPartitions given) {
  private static final Logger log = LoggerFactory.getLogger(LeftFutureLogs.class);

  CompletionStage<Void> settle() {
    List<CompletionStage<Void>> settled = new ArrayList<>();
    for (LogDirectory directory : logDirs.directories()) {
      for (PartitionFolder folder : directory.partitionFolders()) {
        if (folder.kind() == PartitionFolder.Kind.FUTURE) {
          settled.add(settle(directory, folder));
        }
      }
    }
    return Stages.all(settled);
  }

  private CompletionStage<Void> settle(LogDirectory directory, PartitionFolder folder) {
    TopicPartition partition = folder.topicPartition();
    Optional<Uuid> topicId = given.topicId(partition);
    if (topicId.isEmpty() || !given.contains(partition)) {
      return directory.delete(folder);
    }
    if (logDirs.has(partition)) {
      return shard
          .disk()
          .laneOf(directory.path())
          .submit(volume -> empty(volume, directory.path().resolve(folder.name())))
          .thenAccept(
              exists -> {
                if (exists) {
                  logDirs.wish(partition, directory.path());
                }
              });
    }
    return logDirs.whyOffline(partition).isPresent()
        ? Stages.done()
        : promote(directory, folder, topicId.get());
  }

  /** The folder stays, so that another crash does not forget the move. False if there is none. */
  private static boolean empty(Volume volume, Path copy) throws IOException {
    if (!volume.exists(copy)) {
      return false;
    }
    for (Volume.Entry entry : volume.list(copy)) {
      if (!entry.isFolder()) {
        volume.delete(copy.resolve(entry.name()));
      }
    }
    volume.syncDirectory(copy); // or a crash could leave a part that passes for a complete copy
    return true;
  }

  private CompletionStage<Void> promote(
      LogDirectory directory, PartitionFolder folder, Uuid topicId) {
    TopicPartition partition = folder.topicPartition();
    Path copy = directory.path().resolve(folder.name());
    Path target = directory.path().resolve(partition.toString());
    return shard
        .disk()
        .laneOf(directory.path())
        .submit(volume -> promote(volume, new LogIdentity(copy, partition, topicId), target))
        .thenAccept(
            isPromoted -> {
              if (isPromoted) {
                log.info("The move of partition {} to {} is completed", partition, target);
                logDirs.placement().add(partition, directory);
              } else {
                Stages.watch(directory.delete(folder));
              }
            });
  }

  private static boolean promote(Volume volume, LogIdentity copy, Path target) throws IOException {
    if (!volume.exists(copy.folder().resolve(PartitionMetadata.FILE_NAME))
        || StrayLogs.isStray(volume, copy)) {
      return false;
    }
    volume.move(copy.folder(), target);
    volume.syncDirectory(target.resolveSibling(""));
    return true;
  }
}
