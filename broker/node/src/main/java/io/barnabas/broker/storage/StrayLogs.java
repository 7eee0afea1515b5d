package io.barnabas.broker.storage;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.FolderOwner;
import io.barnabas.log.folder.PartitionFolder;
import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Clears the log directories at the start: deletes what was being deleted when the last run ended,
 * and the logs of partitions that were given to others meanwhile, if one of those leads them. Puts
 * aside the logs of partitions that the cluster does not have (any more), so that a new topic of
 * the same name finds its place empty; they are kept under a name that ends in {@code -stray}, as
 * in Kafka. To be used on the shard that opened the directories.
 */
public final class StrayLogs {
  private static final Logger log = LoggerFactory.getLogger(StrayLogs.class);

  /** The start waits for a read in each folder, so many are shared among the disk threads. */
  private static final int FOLDERS_PER_LANE = 1_000;

  private final Shard shard;
  private final LogDirs logDirs;
  private final GivenPartitions given;

  public StrayLogs(Shard shard, LogDirs logDirs, GivenPartitions given) {
    this.shard = shard;
    this.logDirs = logDirs;
    this.given = given;
  }

  /** Whether there are logs of partitions that the node does not have. */
  public boolean hasAny() {
    return logDirs.directories().stream()
        .flatMap(directory -> logDirs.placement().in(directory).stream())
        .anyMatch(partition -> !given.contains(partition));
  }

  /** Completes when all are put aside; what is to be deleted goes after that. */
  public CompletionStage<Void> clear() {
    return Stages.all(logDirs.directories(), it -> placeByOwner(it).thenCompose(_ -> clear(it)))
        .thenCompose(_ -> new DuplicateLogs(shard, logDirs, given).resolve())
        .thenCompose(_ -> new LeftFutureLogs(shard, logDirs, given).settle());
  }

  /**
   * Puts aside the logs that could not be deleted while their directory was failed. They would be
   * in the way when their partitions come back.
   */
  static CompletionStage<?> clearRecovered(Shard shard, LogDirs logDirs, LogDirectory directory) {
    return directory
        .listPartitionFolders()
        .thenCompose(
            folders -> {
              Map<TopicPartition, Optional<Uuid>> stale = new LinkedHashMap<>();
              LogDirs.partitionsIn(folders).stream()
                  .filter(logDirs.placement().mayBeIn(directory).negate())
                  .forEach(it -> stale.put(it, Optional.empty()));
              return putAside(shard, directory.path(), stale);
            });
  }

  /** The topic id of each partition that waits for its log; empty for the others. */
  Map<TopicPartition, Optional<Uuid>> awaited(Collection<TopicPartition> partitions) {
    Map<TopicPartition, Optional<Uuid>> awaited = new LinkedHashMap<>();
    partitions.forEach(
        it ->
            awaited.put(it, given.topicId(it).filter(_ -> given.contains(it) && !logDirs.has(it))));
    return awaited;
  }

  /** Puts aside the other logs of a directory that is opened late; completes with what is left. */
  CompletionStage<Map<TopicPartition, Optional<Uuid>>> keepAwaited(
      LogDirectory directory, List<TopicPartition> found) {
    return owners(directory, found)
        .thenApply(this::awaited)
        .thenCompose(
            expected ->
                putAside(shard, directory.path(), expected)
                    .thenAccept(strays -> strays.forEach(expected::remove))
                    .thenApply(_ -> expected));
  }

  /**
   * Identifies listed folders by topic id, since a file system that ignores case may not preserve
   * it.
   */
  private CompletionStage<List<TopicPartition>> owners(
      LogDirectory directory, List<TopicPartition> listed) {
    return directory.ignoresCase()
        ? shard
            .disk()
            .laneOf(directory.path())
            .submit(
                volume -> listed.stream().map(it -> owner(volume, directory.path(), it)).toList())
        : CompletableFuture.completedStage(listed);
  }

  private TopicPartition owner(Volume volume, Path directory, TopicPartition listed) {
    return FolderOwner.topicIdIn(volume, directory.resolve(listed.toString()))
        .map(id -> given.image().topics().find(id))
        .filter(topic -> topic.name().equalsIgnoreCase(listed.topic()))
        .map(topic -> new TopicPartition(topic.name(), listed.partition()))
        .orElse(listed);
  }

  private CompletionStage<Void> placeByOwner(LogDirectory directory) {
    List<TopicPartition> listed = List.copyOf(logDirs.placement().in(directory));
    return owners(directory, listed)
        .thenAccept(
            owners -> {
              for (int i = 0; i < listed.size(); i++) {
                if (!owners.get(i).equals(listed.get(i))) {
                  logDirs.placement().remove(listed.get(i), directory);
                  logDirs.placement().add(owners.get(i), directory);
                }
              }
            });
  }

  private CompletionStage<Void> clear(LogDirectory directory) {
    for (PartitionFolder folder : directory.partitionFolders()) {
      if (folder.kind() == PartitionFolder.Kind.DELETED && !isLastTrace(folder)) {
        Stages.watch(directory.delete(folder));
      }
    }
    Map<TopicPartition, Optional<Uuid>> expected = new LinkedHashMap<>();
    for (TopicPartition partition : logDirs.placement().in(directory)) {
      expected.put(
          partition,
          given
              .topicId(partition)
              .filter(_ -> given.contains(partition) || given.isSafeElsewhere(partition)));
    }
    return putAside(shard, directory.path(), expected)
        .thenCompose(
            strays -> {
              strays.forEach(stray -> logDirs.placement().remove(stray, directory));
              return deleteGivenAway(directory);
            });
  }

  /** Under another name first, for the partition may come back before all of the log is gone. */
  private CompletionStage<Void> deleteGivenAway(LogDirectory directory) {
    Map<Path, PartitionFolder> doomed = new LinkedHashMap<>();
    CompletionStage<Long> forgotten = CompletableFuture.completedStage(0L);
    for (TopicPartition partition : List.copyOf(logDirs.placement().in(directory))) {
      if (!given.contains(partition)) {
        log.info("Partition {} was given to other brokers; its log here is deleted", partition);
        logDirs.placement().remove(partition, directory);
        forgotten = forgotten.thenCompose(_ -> forget(directory, partition));
        String name = PartitionFolder.deletedName(partition, shard.randomness().nextUuid());
        doomed.put(
            directory.path().resolve(partition.toString()),
            new PartitionFolder(name, partition, PartitionFolder.Kind.DELETED));
      }
    }
    return doomed.isEmpty()
        ? CompletableFuture.completedStage(null)
        : forgotten
            .thenCompose(
                _ -> shard.disk().laneOf(directory.path()).submit(volume -> rename(volume, doomed)))
            .thenAccept(renamed -> renamed.forEach(it -> Stages.watch(directory.delete(it))));
  }

  /** Entries that outlived the log would keep its successor from opening after a crash. */
  private CompletionStage<Long> forget(LogDirectory directory, TopicPartition partition) {
    return given
        .topicId(partition)
        .map(id -> new JournalKey(id, partition.topic(), partition.partition()))
        .map(key -> logDirs.journals().forget(directory.path(), key))
        .orElseGet(() -> CompletableFuture.completedStage(0L));
  }

  private static List<PartitionFolder> rename(Volume volume, Map<Path, PartitionFolder> doomed)
      throws IOException {
    for (Map.Entry<Path, PartitionFolder> entry : doomed.entrySet()) {
      volume.move(entry.getKey(), entry.getKey().resolveSibling(entry.getValue().name()));
    }
    volume.syncDirectory(doomed.keySet().iterator().next().resolveSibling(""));
    return List.copyOf(doomed.values());
  }

  /** The log that took its place may be in a directory that can't be used now. */
  private boolean isLastTrace(PartitionFolder folder) {
    TopicPartition partition = folder.topicPartition();
    return !logDirs.has(partition)
        && logDirs.whyOffline(partition).isPresent()
        && given.topicId(partition).isPresent();
  }

  /** Renames the folders that lack their expected topic id, or have none to expect. */
  static CompletionStage<List<TopicPartition>> putAside(
      Shard shard, Path path, Map<TopicPartition, Optional<Uuid>> expected) {
    String suffix = "." + shard.randomness().nextUuid().toString().replace("-", "") + "-stray";
    List<CompletionStage<List<TopicPartition>>> parts = new ArrayList<>();
    for (var part :
        expected.entrySet().stream().gather(Gatherers.windowFixed(FOLDERS_PER_LANE)).toList()) {
      Lane lane =
          parts.isEmpty() ? shard.disk().laneOf(path) : shard.disk().of(path).lane(parts.size());
      parts.add(lane.submit(volume -> putAside(volume, path, part, suffix)));
    }
    return Stages.gather(parts).thenApply(all -> all.stream().flatMap(List::stream).toList());
  }

  private static List<TopicPartition> putAside(
      Volume volume,
      Path directory,
      List<Map.Entry<TopicPartition, Optional<Uuid>>> expected,
      String suffix)
      throws IOException {
    List<TopicPartition> strays = new ArrayList<>();
    for (Map.Entry<TopicPartition, Optional<Uuid>> entry : expected) {
      Path folder = directory.resolve(entry.getKey().toString());
      Optional<Uuid> id = entry.getValue();
      if (id.isEmpty() || isStray(volume, new LogIdentity(folder, entry.getKey(), id.get()))) {
        log.warn("{} is not the log of a current replica; it is kept as a stray", folder);
        volume.move(folder, directory.resolve(entry.getKey() + suffix));
        strays.add(entry.getKey());
      }
    }
    if (!strays.isEmpty()) {
      volume.syncDirectory(directory);
    }
    return strays;
  }

  /** An unreadable topic id keeps only this log from opening, not the broker from starting. */
  static boolean isStray(Volume volume, LogIdentity identity) throws IOException {
    Path file = identity.folder().resolve(PartitionMetadata.FILE_NAME);
    PartitionMetadata expected = new PartitionMetadata(identity.topicId());
    try {
      ByteBuffer content = volume.readFully(file);
      if (content.equals(expected.encode())) {
        return false;
      }
      if (expected.isGarbledIn(content)) {
        log.error("{} is corrupt, and is written again", file);
        volume.replace(file, expected.encode());
      }
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      log.warn("Whose log it is can't be read: {}", e.toString());
      return false;
    }
    return new FolderOwner(volume, identity).isForeign();
  }
}
