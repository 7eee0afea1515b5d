package io.barnabas.broker.storage;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.Inventory;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.TailMemory;
import io.barnabas.log.write.ShardJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Recovers a log directory without a broker, and leaves it as a clean shutdown does. The folders
 * say which logs there are, because the node's copy of the metadata may lack the newest topics. Use
 * an instance only once, on its shard.
 */
public final class OfflineRecovery {
  private static final int PARALLEL_LOGS = 8;
  private static final long TAIL_BYTES = 16 << 20;

  private final Shard shard;
  private final LogDirectory directory;
  private final Function<String, LogConfig> configs;
  private final List<CheckpointedOffsets> offsets = new ArrayList<>();
  private final List<Inventory.Folder> folders = new ArrayList<>();
  private final Set<JournalKey> keys = new HashSet<>();

  private OfflineRecovery(
      Shard shard, LogDirectory directory, Function<String, LogConfig> configs) {
    this.shard = shard;
    this.directory = directory;
    this.configs = configs;
  }

  public static boolean isLog(PartitionFolder folder) {
    return !LogDirs.partitionsIn(List.of(folder)).isEmpty();
  }

  /**
   * Completes with whether the journal shows a loss. After a failure, the journal still has what
   * the segments lack.
   *
   * @param configs by topic name
   */
  public static CompletionStage<DataLoss> run(
      Shard shard, Path path, JournalTerms terms, Function<String, LogConfig> configs) {
    return LogDirectory.open(shard, path)
        .thenCompose(
            directory -> {
              CompletionStage<DataLoss> recovered =
                  directory
                      .openJournal(shard, terms)
                      .thenCompose(new OfflineRecovery(shard, directory, configs)::recover);
              return Stages.settled(recovered)
                  .thenCompose(_ -> directory.close())
                  .thenCompose(_ -> recovered);
            });
  }

  private CompletionStage<DataLoss> recover(Journal journal) {
    ShardJournal used =
        ShardJournal.of(shard, journal, TailMemory.withBursts(TAIL_BYTES, TAIL_BYTES));
    CompletionStage<?> written =
        shard
            .disk()
            .laneOf(directory.path())
            .submit(volume -> identify(volume, journal))
            .thenCompose(logs -> Stages.each(shard, logs, PARALLEL_LOGS, it -> recover(it, used)))
            .thenCompose(_ -> new OffsetCheckpoints(List.of(directory), _ -> true).write(offsets))
            .thenCompose(
                failed ->
                    failed.isEmpty()
                        ? journal.releaseAllBut(shard, keys)
                        : CompletableFuture.failedStage(
                            new IOException(
                                "the checkpoints in " + directory.path() + " can't be written")));
    return Stages.settled(written)
        .thenCompose(_ -> journal.close(shard))
        .thenCompose(_ -> written)
        .thenCompose(
            _ -> {
              directory.noteClosed(folders);
              return directory.markCleanShutdown();
            })
        .thenApply(_ -> journal.loss());
  }

  /**
   * Fails if the journal has records that no folder claims. Only a broker can tell whether their
   * topic still exists.
   */
  private List<LogIdentity> identify(Volume volume, Journal journal) {
    List<LogIdentity> logs = new ArrayList<>();
    for (TopicPartition partition : LogDirs.partitionsIn(directory.partitionFolders())) {
      FolderOwner.topicIdIn(volume, directory.path().resolve(partition.toString()))
          .ifPresent(
              id -> {
                logs.add(directory.identity(partition, id));
                keys.add(new JournalKey(id, partition.topic(), partition.partition()));
              });
    }
    for (JournalKey key : journal.keysWithAppends()) {
      if (!keys.contains(key)) {
        throw new LogException.StorageFailure(
            "The journal of %s has records of %s-%d, but no folder has their topic id. Start and stop Barnabas once"
                .formatted(directory.path(), key.topic(), key.partition()),
            null);
      }
    }
    return logs;
  }

  private CompletionStage<Void> recover(LogIdentity identity, ShardJournal journal) {
    TopicPartition partition = identity.topicPartition();
    return shard
        .disk()
        .laneOf(directory.path())
        .submit(
            it ->
                new EpochCheckpoint(it, identity.folder()).confirm(directory.startPoint(partition)))
        .thenCompose(
            start ->
                PartitionLog.open(
                    shard,
                    identity,
                    configs.apply(partition.topic()),
                    start,
                    new LogListener() {},
                    journal))
        .thenCompose(
            log -> {
              Optional<? extends Throwable> failure = log.unavailable();
              return log.close()
                  .thenCompose(
                      _ ->
                          failure.isPresent()
                              ? CompletableFuture.<Void>failedStage(failure.get())
                              : Stages.done())
                  .thenRun(() -> note(log));
            })
        .exceptionally(
            recovery(
                failure -> {
                  throw new LogException.StorageFailure(
                      "%s can't be recovered: %s. Start Barnabas to have it repaired, or run `barnabas verify --salvage`"
                          .formatted(partition, failure.getMessage()),
                      failure);
                }));
  }

  private void note(PartitionLog log) {
    long highWatermark =
        Math.clamp(
            directory.highWatermark(log.topicPartition()),
            log.logStartOffset(),
            log.logEndOffset());
    offsets.add(
        new CheckpointedOffsets(
            log.identity(),
            log.recoveryPoint(),
            log.logStartOffset(),
            highWatermark,
            log.cleanedOffset()));
    folders.add(Inventory.Folder.of(log, false));
  }
}
