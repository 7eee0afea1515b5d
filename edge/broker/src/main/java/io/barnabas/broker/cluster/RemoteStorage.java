package io.barnabas.broker.cluster;

import io.barnabas.broker.partition.Partitions;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.RemoteLogConfig;
import io.barnabas.metadata.config.TieringConfig;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.remote.Bucket;
import io.barnabas.replication.remote.RemoteShard;
import io.barnabas.replication.remote.RemoteTerms;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Gives the shards' partitions the bucket, and the settings of their topics. Any thread. */
final class RemoteStorage implements RemoteShard.Host, Bucket {
  private static final long MAX_SHARD_BYTES = 256 << 20;

  private final ObjectStore store;
  private final Partitions partitions;
  private final Map<Uuid, RemoteTerms> terms = new ConcurrentHashMap<>();
  private final SharedCopyLimit copies = new SharedCopyLimit();
  private final SharedCopyLimit fetches = new SharedCopyLimit();
  private volatile RemoteShard.Settings settings;

  RemoteStorage(BrokerConfig config, ObjectStore store, Partitions partitions) {
    this.store = store;
    this.partitions = partitions;
    configure(config);
    partitions.orderAll(
        hosted -> {
          ResourceBudget budget = hosted.shard().budget();
          long memoryBytes = Math.min(MAX_SHARD_BYTES, budget.heapBytes() / 10 / budget.shards());
          hosted.use(new RemoteShard(hosted.shard(), this, memoryBytes));
        });
  }

  void configure(BrokerConfig current) {
    RemoteLogConfig config = current.remoteLog();
    copies.set(config.copyBytesPerSecond());
    fetches.set(config.fetchBytesPerSecond());
    settings =
        new RemoteShard.Settings(
            config.taskIntervalMs(),
            config.fetchMaxWaitMs(),
            config.listOffsetsTimeoutMs(),
            copies,
            fetches);
  }

  void onTopic(TopicImage topic, TieringConfig config) {
    terms.put(
        topic.id(),
        new RemoteTerms(
            config.isEnabled(),
            config.isCopyDisabled(),
            config.deletesOnDisable(),
            false,
            new RemoteTerms.Limits(config.localRetentionMs(), config.localRetentionBytes()),
            new RemoteTerms.Limits(config.copyLagMs(), config.copyLagBytes())));
  }

  void onDeleted(TopicImage topic) {
    terms.remove(topic.id());
  }

  /** The broker is in service, so its metadata is current. */
  void start() {
    partitions.orderAll(hosted -> hosted.remote().ifPresent(RemoteShard::start));
  }

  void close() {
    store.close();
  }

  @Override
  public Bucket bucket() {
    return this;
  }

  @Override
  public ObjectStore store() {
    return store;
  }

  @Override
  public CompletionStage<Long> generation() {
    return CompletableFuture.completedStage(1L);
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
  public void count(TopicPartition partition, RemoteShard.Event event, long amount) {}
}
