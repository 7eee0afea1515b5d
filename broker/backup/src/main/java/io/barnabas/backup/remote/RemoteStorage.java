package io.barnabas.backup.remote;

import io.barnabas.backup.Backup;
import io.barnabas.backup.SeedRequests;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.broker.cluster.TopicTerms;
import io.barnabas.broker.feature.BrokerServices;
import io.barnabas.broker.feature.FeatureMetrics;
import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.handler.DescribeLogDirsHandler;
import io.barnabas.broker.member.SharedCopyLimit;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.request.RequestHook;
import io.barnabas.config.BackupConfig;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.RemoteLogConfig;
import io.barnabas.config.TieringConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.RetentionHold;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.backup.ReplicaSeedRequest;
import io.barnabas.protocol.backup.ReplicaSeedResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.Bucket;
import io.barnabas.remotelog.RemoteMemory;
import io.barnabas.remotelog.RemoteShard;
import io.barnabas.remotelog.RemoteTerms;
import io.barnabas.remotelog.backup.CatalogSeal;
import io.barnabas.remotelog.catalog.SavedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Plugs tiered storage and backup into the node. Gives each partition access to the bucket and to
 * its topic's settings. Any thread may read the bucket reference and the settings.
 */
final class RemoteStorage implements NodeFeature, RemoteShard.Host {

  private final BrokerConfig started;
  private final OwnedBucket bucket;
  private final Partitions partitions;
  private final Supplier<ClusterImage> published;
  private final Transport toBrokers;
  private final Backup backup;
  private final BackupConfig backupConfig;
  private final Map<Uuid, TopicImage> topics = new ConcurrentHashMap<>();
  private final Map<Uuid, RemoteTerms> terms = new ConcurrentHashMap<>();
  private final SharedCopyLimit copies = new SharedCopyLimit();
  private final SharedCopyLimit fetches = new SharedCopyLimit();

  /** Has its own connections, because a restore point's requests take long. */
  private final SeedRequests seeds;

  private final DiskPressure pressure;
  private final RemoteMetrics metrics;

  /** Each element is set and used only on its shard. */
  private final RemoteShard[] byShard;

  private volatile RemoteShard.Settings settings;

  /**
   * Connections to the other brokers, used to coordinate restore points. Null until the
   * coordinators exist.
   */
  private @Nullable OtherBrokers others;

  RemoteStorage(BrokerConfig config, OwnedBucket bucket, NodeServices node) {
    this.published = node.image();
    this.started = config;
    this.toBrokers = node.network().toBrokers();
    this.bucket = bucket;
    this.partitions = node.partitions();
    backupConfig = config.backup();
    backup = new Backup(config, bucket.currentImage(), partitions);
    seeds =
        new SeedRequests(
            config.nodeId(),
            published,
            partitions,
            new OtherBrokers(config, partitions.shards(), toBrokers, published));
    pressure = new DiskPressure(config, node);
    metrics = new RemoteMetrics(bucket, partitions, backup, pressure, this::on);
    configure(config);
    byShard = new RemoteShard[partitions.shards().size()];
    RemoteMemory memory = new RemoteMemory(node.home(), byShard.length);
    partitions.orderAll(
        hosted -> {
          byShard[hosted.shard().index()] = new RemoteShard(hosted.shard(), this, memory);
          hosted.use(on(hosted.shard()));
        });
  }

  private RemoteShard on(Shard shard) {
    return byShard[shard.index()];
  }

  @Override
  public boolean usesObjectStore() {
    return true;
  }

  @Override
  public CompletionStage<Void> checkStart(ClusterImage image) {
    return started.cluster().isBroker() ? backup.checkStart() : Stages.done();
  }

  @Override
  public void onLoad(ClusterImage image) {
    configure(EffectiveConfig.of(started, image));
  }

  @Override
  public List<RequestHook<?>> attach(BrokerServices broker) {
    others = new OtherBrokers(started, partitions.shards(), toBrokers, published);
    backup.join(broker.transactions(), others);
    return new RemoteRequests(backup, seeds, metrics, new DescribeLogDirsHandler(broker.logDirs()))
        .hooks();
  }

  @Override
  public List<FeatureRange> supportedFeatures() {
    List<FeatureRange> supported = new ArrayList<>();
    if (started.canTier()) {
      supported.add(Tiering.FEATURE);
    }
    if (backupConfig.isEnabled()) {
      supported.add(Backup.FEATURE);
    }
    return supported;
  }

  @Override
  public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
    if (!delta.configs().changed().isEmpty()) {
      configure(EffectiveConfig.of(started, after));
    }
    // Drop a deleted topic's counts before a new topic with the same name is announced.
    delta.topics().deleted().forEach(gone -> metrics.track(gone.name(), false));
    if (others != null) {
      others.onImage(before, after);
    }
    seeds.others().onImage(before, after);
  }

  private void configure(BrokerConfig current) {
    RemoteLogConfig config = current.remoteLog();
    copies.set(config.copyBytesPerSecond());
    fetches.set(config.fetchBytesPerSecond());
    settings =
        new RemoteShard.Settings(
            backupConfig.checkIntervalMs(config.taskIntervalMs()),
            config.fetchMaxWaitMs(),
            config.listOffsetsTimeoutMs(),
            copies,
            fetches,
            config.followersSkipUploaded());
  }

  /** Ignores a topic that is tiered by Apache Kafka. */
  @Override
  public void onTopic(ClusterImage image, TopicImage topic, TopicTerms current) {
    TieringConfig config = current.tiering();
    if (config.isEnabled() && !new Tiering(image).isOwn(topic)) {
      return;
    }
    metrics.track(topic.name(), config.isEnabled());
    topics.put(topic.id(), topic);
    terms.put(
        topic.id(),
        new RemoteTerms(
            config.isEnabled(),
            config.isCopyDisabled(),
            config.deletesOnDisable(),
            backupConfig.isEnabled() && Backup.covers(topic.name()),
            new RemoteTerms.Limits(config.localRetentionMs(), config.localRetentionBytes()),
            new RemoteTerms.Limits(config.copyLagMs(), config.copyLagBytes()),
            suspensionOf(image, topic.name(), current)));
  }

  private RemoteTerms.Suspension suspensionOf(
      ClusterImage image, String topic, TopicTerms current) {
    RetentionHold hold = RetentionHold.of(image, topic);
    long untilMs = hold.untilMs(current.logConfig().retention().ms());
    if (untilMs < 0) {
      return RemoteTerms.Suspension.NONE;
    }
    pressure.watchUntil(untilMs);
    return new RemoteTerms.Suspension(
        untilMs,
        hold.maxBytes(),
        !hold.isLowered("retention.ms", image, topic),
        !hold.isLowered("retention.bytes", image, topic));
  }

  @Override
  public void onTopicDeleted(TopicImage topic) {
    terms.remove(topic.id());
    topics.remove(topic.id());
  }

  @Override
  public void start() {
    bucket.start();
    backup.start();
    pressure.start();
    partitions.orderAll(hosted -> on(hosted.shard()).start());
  }

  @Override
  public CompletionStage<Void> leave(Supplier<CompletionStage<Void>> handOver) {
    return backup.leave(handOver);
  }

  @Override
  public void close() {
    backup.close();
    pressure.close();
    if (others != null) {
      others.close();
    }
    seeds.others().close();
    bucket.close();
  }

  @Override
  public Bucket bucket() {
    return bucket;
  }

  @Override
  public void onAppends() {
    bucket.onAppends();
  }

  @Override
  public void onDownload() {
    pressure.onDownload();
  }

  @Override
  public long mergePeriodMs() {
    return backupConfig.mergePeriodMs();
  }

  @Override
  public CompletionStage<Optional<SavedLog>> saved(Shard asker, LogIdentity log) {
    return backup.saved(asker, SavedLog.Key.of(log));
  }

  @Override
  public boolean isRestored(LogIdentity log) {
    return Optional.ofNullable(topics.get(log.topicId()))
        .map(it -> it.partition(log.topicPartition().partition()))
        .filter(it -> it.leaderRecoveryState() != 0 && it.leaderEpoch() > CatalogSeal.EPOCH_GAP)
        .isPresent();
  }

  @Override
  public boolean sharesDisksWithTransactions(LogIdentity log) {
    var all = published.get().topics();
    TopicImage states = all.find(InternalTopics.TRANSACTIONS);
    var own = all.findPartition(log.topicPartition().topic(), log.topicPartition().partition());
    return states != null
        && own != null
        && states.partitions().stream().anyMatch(it -> own.replicas().containsAll(it.replicas()));
  }

  @Override
  public RemoteTerms termsOf(Uuid topicId) {
    return terms.getOrDefault(topicId, RemoteTerms.NONE);
  }

  @Override
  public RemoteShard.Settings settings() {
    return settings;
  }

  @Override
  public void count(TopicPartition partition, RemoteShard.Event event, long amount) {
    metrics.count(partition.topic(), event, amount);
  }

  @Override
  public long uploadedBytes() {
    return metrics.total(RemoteShard.Event.COPY_BYTES);
  }

  @Override
  public CompletionStage<ReplicaSeedResponse> askForSeed(
      Shard asker, int leader, ReplicaSeedRequest request) {
    return seeds.ask(asker, leader, request);
  }

  @Override
  public CompletionStage<Boolean> havePeersEndedTiering(Shard asker, LogIdentity log) {
    return seeds.havePeersEndedTiering(asker, log);
  }

  @Override
  public CompletionStage<Optional<RemoteShard.LeavingReplica>> oldestLeavingReplica(
      Shard asker, LogIdentity log) {
    return seeds.oldestLeavingReplica(asker, log);
  }

  @Override
  public FeatureMetrics metrics() {
    return metrics;
  }
}
