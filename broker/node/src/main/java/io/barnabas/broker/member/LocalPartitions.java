package io.barnabas.broker.member;

import io.barnabas.broker.cluster.PublishedImage;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.broker.partition.ClosedPartition;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.broker.peer.ImageBrokers;
import io.barnabas.broker.storage.AbsentDirectories;
import io.barnabas.broker.storage.GivenPartitions;
import io.barnabas.broker.storage.Journals;
import io.barnabas.broker.storage.LogDirMoves;
import io.barnabas.broker.storage.LogDirWatch;
import io.barnabas.broker.storage.LogDirs;
import io.barnabas.broker.storage.OffsetCheckpoints;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ReplicationConfig;
import io.barnabas.config.StorageConfig;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.journal.Journal;
import io.barnabas.log.journal.JournalKey;
import io.barnabas.log.partition.Scrubber;
import io.barnabas.log.segment.TailMemory;
import io.barnabas.metadata.controller.ImageListener;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.takeover.RollbackReview;
import io.barnabas.replication.CopyLimits;
import io.barnabas.replication.InSyncChanges;
import io.barnabas.replication.ReplicaWorld;
import io.barnabas.replication.follow.FetchSettings;
import io.barnabas.replication.follow.ShardFetchers;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the partitions that the cluster's image gives this node: keeps their log directories, the
 * shards that have them, and what is remembered of them between two runs. To be used on the home
 * shard, the first one.
 */
public final class LocalPartitions {
  /** An interval of 0 must not keep the shard and the disk busy. */
  private static final long MIN_CHECKPOINT_INTERVAL_MS = 100;

  /** For each shard and log directory: the requests that one connection may have open. */
  private static final long TAIL_BURST_BYTES = 16 << 20;

  private final BrokerConfig config;
  private final Shard home;
  private final Tasks tasks;
  private final LogDirs logDirs;
  private final PublishedImage image;
  private final ImageBrokers brokers;
  private final Partitions partitions;
  private final List<ShardFetchers> fetchers;
  private final CheckpointKeeper checkpoints;
  private final LogDirWatch logDirWatch;
  private final LogDirMoves logDirMoves;
  private @Nullable PartitionUpdates hosting;
  private final SharedCopyLimit sending = new SharedCopyLimit();
  private final SharedCopyLimit getting = new SharedCopyLimit();
  private final SharedCopyLimit arriving = new SharedCopyLimit();
  private final SharedCopyLimit betweenDirectories = new SharedCopyLimit();

  LocalPartitions(
      BrokerConfig config,
      List<? extends Shard> shards,
      Transport transport,
      LogDirs logDirs,
      InSyncChanges inSyncChanges,
      LongUnaryOperator ownEpoch,
      BiConsumer<Integer, Boolean> fetcherNews) {
    this.config = config;
    this.home = shards.getFirst();
    this.tasks = new Tasks(home);
    this.logDirs = logDirs;
    this.image = new PublishedImage(ClusterImage.empty(logDirs.clusterId()));
    this.brokers =
        new ImageBrokers(
            config.nodeId(), config.interBrokerListener(), image, ownEpoch, fetcherNews);
    this.fetchers = shards.stream().map(shard -> newFetchers(shard, transport)).toList();
    ShardFetchers.share(fetchers);
    this.partitions =
        new Partitions(
            shards.stream()
                .map(shard -> worldOf(shard, inSyncChanges))
                .map(ShardPartitions::new)
                .toList());
    this.logDirWatch = new LogDirWatch(home, logDirs, partitions, config.storage());
    OffsetCheckpoints files = new OffsetCheckpoints(List.of(), logDirWatch::isUsable);
    this.checkpoints =
        new CheckpointKeeper(
            home, partitions, files, () -> new GivenPartitions(image.get(), config.nodeId()));
    this.logDirMoves = new LogDirMoves(home, logDirs, logDirWatch, partitions, files, image);
  }

  private ShardFetchers newFetchers(Shard shard, Transport transport) {
    ReplicationConfig replication = config.replication();
    FetchSettings settings =
        new FetchSettings(
            replication.fetchWaitMaxMs(),
            replication.fetchMinBytes(),
            replication.fetchResponseMaxBytes(),
            replication.fetchMaxBytes(),
            replication.socketTimeoutMs());
    return new ShardFetchers(shard, transport, brokers, settings);
  }

  private ReplicaWorld worldOf(Shard shard, InSyncChanges inSyncChanges) {
    ReplicationConfig replication = config.replication();
    return new ReplicaWorld(
        shard,
        brokers,
        inSyncChanges,
        fetchersOn(shard),
        replication.lagTimeMaxMs(),
        replication.sendsConsumersToNearest(),
        new CopyLimits(sending, getting, arriving, betweenDirectories));
  }

  ImageListener host(ClusterImage loaded, NodeFeatures features) {
    Journals opened = logDirs.journals();
    logDirs.directories().forEach(this::beginRun);
    useJournals(opened.byDirectory());
    partitions.orderAll(
        shard ->
            shard.checkpointCutsBy(directory -> checkpoints.written(shard.shard(), directory)));
    PartitionUpdates updates =
        new PartitionUpdates(
            tasks,
            brokers,
            new TopicSettings(config, features),
            logDirs,
            checkpoints.files(),
            partitions,
            image);
    hosting = updates;
    logDirWatch.start();
    Stages.watch(logDirs.barMetadataLog());
    features.onLoad(loaded);
    updates.hostAll(loaded);
    logDirs.losses().clearWhenSettled(partitions);
    new OpeningReport(home, partitions).start(tasks);
    opened.keepOnly(directory -> keysIn(directory, loaded));
    logDirMoves.start();
    beginHousekeeping();
    limitCopies(loaded);
    Cleaners cleaners = new Cleaners(home, partitions, config.storage());
    cleaners.configure(EffectiveConfig.of(config, loaded).storage());
    cleaners.start();
    return (before, after, delta) -> {
      if (!delta.configs().changed().isEmpty()) {
        limitCopies(after);
        cleaners.configure(EffectiveConfig.of(config, after).storage());
      }
      features.onImage(before, after, delta);
      updates.onImage(before, after, delta);
      delta.topics().deleted().forEach(features::onTopicDeleted);
    };
  }

  private void beginRun(LogDirectory directory) {
    Stages.watch(directory.beginRun(home.randomness().nextUuid()));
    checkpoints.files().add(directory);
  }

  private void useJournals(Map<Path, Journal> journals) {
    int parts = partitions.shards().size() * config.storage().logDirs().size();
    long tailBytes = config.storage().tailCacheBytes() / parts;
    long burstBytes =
        config.sets("log.tail.cache.bytes")
            ? tailBytes
            : Math.min(TAIL_BURST_BYTES, home.budget().of(Share.TAIL_CACHE) / parts);
    partitions.orderAll(
        shard -> shard.useJournals(journals, () -> TailMemory.withBursts(tailBytes, burstBytes)));
  }

  /** Takes in the directories that are opened after the start. */
  final class LateDirectories implements AbsentDirectories.Host {
    @Override
    public void use(LogDirectory directory, Set<TopicPartition> found) {
      Path path = directory.path();
      Journal journal = Objects.requireNonNull(logDirs.journals().byDirectory().get(path));
      if (journal.foundSequence() > 0) {
        Stages.watch(journal.releaseAllBut(home, keysIn(path, image.get())));
      }
      useJournals(Map.of(path, journal));
      beginRun(directory);
      resume(found::contains);
      logDirs.losses().clearWhenSettled(partitions);
    }

    @Override
    public void resume(Predicate<TopicPartition> isReady) {
      logDirWatch.refresh();
      Objects.requireNonNull(hosting).resume(isReady);
      logDirMoves.resume();
    }
  }

  private void limitCopies(ClusterImage current) {
    ReplicationConfig terms = EffectiveConfig.of(config, current).replication();
    sending.set(terms.limitedSendingRate());
    getting.set(terms.limitedGettingRate());
    arriving.set(terms.arrivingRate());
    betweenDirectories.set(terms.betweenDirectoriesRate());
  }

  private void beginHousekeeping() {
    checkpoints.every(
        Math.max(
            MIN_CHECKPOINT_INTERVAL_MS,
            Math.min(
                config.storage().flushOffsetCheckpointIntervalMs(),
                config.storage().highWatermarkCheckpointIntervalMs())));
    watchForFaults();
    int expiryCheckMs = config.storage().producerIdExpirationCheckIntervalMs();
    partitions.orderAll(shard -> shard.expireProducersEvery(expiryCheckMs));
    long retentionCheckMs = config.storage().retentionCheckIntervalMs();
    partitions.orderAll(shard -> shard.deleteOldSegmentsEvery(retentionCheckMs));
    // So a follower is out of sync after one and a half times the limit at most, as in Kafka.
    long lagCheckMs = Math.max(1, config.replication().lagTimeMaxMs() / 2);
    partitions.orderAll(shard -> shard.dropLateReplicasEvery(lagCheckMs));
    new LogHeapLimits(config, home, partitions).start(tasks);
    // Deleted records must not come back after a crash, so their end is written down at once.
    partitions.orderAll(
        shard -> shard.tellOfLogStartOffsets(() -> home.execute(checkpoints::writeNow)));
  }

  private void watchForFaults() {
    StorageConfig storage = config.storage();
    partitions.orderAll(shard -> shard.watchDisks(storage.diskTimeoutMs()));
    if (storage.scrubBytesPerSecond() > 0) {
      new Scrubber(
              home,
              tasks,
              storage.scrubBytesPerSecond(),
              storage.scrubIntervalMs(),
              partitions.logs())
          .start();
    }
  }

  /** The partitions whose logs are in a directory, as its journal names them. */
  private Set<JournalKey> keysIn(Path directory, ClusterImage loaded) {
    Set<JournalKey> keys = new HashSet<>();
    for (TopicImage topic : loaded.topics().all()) {
      for (int partition = 0; partition < topic.partitions().size(); partition++) {
        TopicPartition name = new TopicPartition(topic.name(), partition);
        if (logDirs.has(name)
            && logDirs.place(name, topic.id()).identity().directory().equals(directory)) {
          keys.add(new JournalKey(topic.id(), topic.name(), partition));
        }
      }
    }
    return keys;
  }

  ShardFetchers fetchersOn(Shard shard) {
    return fetchers.get(shard.index());
  }

  public LogDirMoves logDirMoves() {
    return logDirMoves;
  }

  public LogDirWatch logDirWatch() {
    return logDirWatch;
  }

  public Partitions partitions() {
    return partitions;
  }

  public PublishedImage image() {
    return image;
  }

  /** Begins to close all logs, but waits only for those of some directories. May be repeated. */
  CompletionStage<Predicate<LogDirectory>> close(List<Path> directories) {
    tasks.close();
    logDirWatch.stop();
    checkpoints.stopRetrying();
    logDirs.losses().close();
    return partitions
        .askAll(home, shard -> shard.close(directories::contains))
        .thenApply(byShard -> byShard.stream().flatMap(List::stream).toList())
        .thenCompose(closed -> remember(directories, closed))
        .thenCompose(inOrder -> takeInventories(directories).thenApply(_ -> inOrder));
  }

  private CompletionStage<Void> takeInventories(List<Path> directories) {
    return partitions
        .askAll(home, shard -> CompletableFuture.completedStage(shard.active().closed()))
        .thenAccept(
            byShard -> {
              boolean isUnfitForKafka = RollbackReview.refuses(image.get());
              for (LogDirectory directory : logDirs.directories()) {
                if (directories.contains(directory.path())) {
                  if (isUnfitForKafka) {
                    directory.keepKafkaOut();
                  }
                  directory.noteClosed(
                      byShard.stream()
                          .flatMap(List::stream)
                          .filter(it -> directory.path().equals(it.path().getParent()))
                          .toList());
                }
              }
            });
  }

  private CompletionStage<Predicate<LogDirectory>> remember(
      List<Path> directories, List<ClosedPartition> closed) {
    Set<Path> failed =
        closed.stream()
            .filter(partition -> !partition.inOrder())
            .map(partition -> partition.offsets().identity().directory())
            .collect(Collectors.toSet());
    return checkpoints
        .writeLast(directories, closed.stream().map(ClosedPartition::offsets).toList())
        .thenApply(
            notWritten ->
                directory ->
                    !failed.contains(directory.path()) && !notWritten.contains(directory.path()));
  }
}
