package io.barnabas.broker.storage;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Volume;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.DataLoss;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogException;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.LogListener;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.FolderOwner;
import io.barnabas.log.directory.Inventory;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.directory.PartitionFolder;
import io.barnabas.log.directory.PartitionMetadata;
import io.barnabas.log.integrity.EpochCheckpoint;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.segment.SegmentPaths;
import io.barnabas.log.segment.TailMemory;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.primitive.Uuid;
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
@Internal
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
                  Journal.open(shard, directory, terms)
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
        Stages.each(
                shard,
                LogDirs.partitionsIn(directory.partitionFolders()),
                PARALLEL_LOGS,
                it -> recover(it, used))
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

  private CompletionStage<?> recover(TopicPartition partition, ShardJournal journal) {
    return shard
        .disk()
        .laneOf(directory.path())
        .submit(volume -> identify(volume, partition))
        .thenCompose(log -> log.isEmpty() ? Stages.done() : recover(log.get(), journal))
        .exceptionally(
            recovery(
                failure -> {
                  throw new LogException.StorageFailure(
                      "%s can't be recovered: %s. Start Barnabas to have it repaired, or run `barnabas verify --salvage`"
                          .formatted(partition, failure.getMessage()),
                      failure);
                }));
  }

  /**
   * A folder gets its topic id before its first record. An old Kafka's folders get theirs when
   * Barnabas opens them.
   */
  private Optional<LogIdentity> identify(Volume volume, TopicPartition partition)
      throws IOException {
    Path folder = directory.path().resolve(partition.toString());
    Optional<Uuid> id = FolderOwner.topicIdIn(volume, folder);
    if (id.isEmpty()
        && volume.list(folder).stream()
            .anyMatch(it -> it.name().endsWith(SegmentPaths.LOG) && it.sizeBytes() > 0)) {
      throw new IOException(PartitionMetadata.FILE_NAME + " is missing or corrupt");
    }
    return id.map(it -> directory.identity(partition, it));
  }

  private CompletionStage<Void> recover(LogIdentity identity, ShardJournal journal) {
    TopicPartition partition = identity.topicPartition();
    keys.add(new JournalKey(identity.topicId(), partition.topic(), partition.partition()));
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
            });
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
