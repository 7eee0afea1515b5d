package io.barnabas.remotelog;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Defects;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Tasks;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.protocol.backup.ReplicaSeedRequest;
import io.barnabas.protocol.backup.ReplicaSeedResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.remotelog.catalog.SavedLog;
import io.barnabas.remotelog.catalog.ShardStore;
import io.barnabas.replication.CopyLimit;
import io.barnabas.replication.Permits;
import io.barnabas.replication.RemoteLogs;
import io.barnabas.replication.Replica;
import io.barnabas.replication.WholeLog;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The remote storage resources that a shard's partitions share: caches, permits and settings. */
public final class RemoteShard implements RemoteLogs {
  private static final long THROTTLE_MS = 50;
  private static final int MAX_TASKS = 16;

  private final Shard shard;
  private final Host host;
  private final ShardStore store;
  private final RemoteCache blocks;
  private final RemoteCache indexes;
  private final Tasks tasks;
  private final Permits rounds;
  private final Permits seedSearches;
  private final RemoteMemory memory;
  private final Set<TieredLog> logs = new LinkedHashSet<>();
  private boolean isStarted;
  private long highWatermarkSum;

  /** The services that the broker provides. May be called from any shard. */
  public interface Host {
    Bucket bucket();

    /** A topic's remote storage config, updated before replicas are notified of a change. */
    RemoteTerms termsOf(Uuid topicId);

    Settings settings();

    /** The maximum time that a backup leaves records in packs, or keeps compacted-away records. */
    long mergePeriodMs();

    /** Finds a partition's entry in the newest restore point. Completes on the calling shard. */
    CompletionStage<Optional<SavedLog>> saved(Shard asker, LogIdentity log);

    /**
     * Whether the metadata shows that a restore created the partition, and it is still recovering.
     */
    default boolean isRestored(LogIdentity log) {
      return false;
    }

    /**
     * Whether the partition's brokers have all replicas of a transaction coordinator's log. That
     * log is not backed up, so after a loss it may have lower producer epochs than the bucket's
     * records.
     */
    boolean sharesDisksWithTransactions(LogIdentity log);

    /** Called when a shard's leaders have committed records within the last task interval. */
    default void onAppends() {}

    /** Called while a restored log is being written to disk. */
    default void onDownload() {}

    /** Sends a request to a partition's leader. Completes on the calling shard. */
    CompletionStage<ReplicaSeedResponse> askForSeed(
        Shard asker, int leader, ReplicaSeedRequest request);

    /**
     * On a leader, whether tiering has ended on all followers. On a follower, whether it has ended
     * on the leader. Completes on the calling shard.
     */
    CompletionStage<Boolean> havePeersEndedTiering(Shard asker, LogIdentity log);

    /**
     * Of the replicas that a reassignment is about to remove, the one whose local log starts
     * furthest before the leader's.
     */
    CompletionStage<Optional<LeavingReplica>> oldestLeavingReplica(Shard asker, LogIdentity log);

    /** The sum of {@link Event#COPY_BYTES} over all shards. */
    long uploadedBytes();

    /** Called on the partition's shard. */
    void count(TopicPartition partition, Event event, long amount);
  }

  /** A replica whose local log is deleted when its partition's reassignment completes. */
  public record LeavingReplica(int broker, long localStartOffset, long leadersLocalStart) {}

  /** The broker's settings, of which some change at run time. */
  public record Settings(
      long taskIntervalMs,
      long fetchMaxWaitMs,
      long lookupTimeoutMs,
      CopyLimit copies,
      CopyLimit fetches,
      boolean skipsUploaded) {}

  /** The events behind Kafka's remote storage metrics. */
  public enum Event {
    COPY_REQUESTS,
    COPY_BYTES,
    COPY_ERRORS,
    FETCH_REQUESTS,
    FETCH_BYTES,
    FETCH_ERRORS,
    DELETE_REQUESTS,
    DELETE_ERRORS,
    BUILD_AUX_STATE_REQUESTS,
    BUILD_AUX_STATE_ERRORS
  }

  public RemoteShard(Shard shard, Host host, RemoteMemory memory) {
    this.shard = shard;
    this.host = host;
    this.memory = memory;
    store = new ShardStore(host.bucket().store(), shard);
    tasks = new Tasks(shard);
    rounds = new Permits(shard, MAX_TASKS);
    seedSearches = new Permits(shard, MAX_TASKS);
    LongSupplier maxWaitMs = () -> host.settings().fetchMaxWaitMs();
    blocks = new RemoteCache(shard, memory.blocks.newPart(), memory.rangeBytes, maxWaitMs);
    indexes = new RemoteCache(shard, memory.indexes.newPart(), memory.rangeBytes, maxWaitMs);
  }

  /** Call once the broker's metadata is current, so that outdated configs cannot delete data. */
  public void start() {
    isStarted = true;
    tasks.loop("remote storage check", backoff(), this::check).runNow();
  }

  private CompletionStage<Long> check() {
    blocks.dropIdle();
    indexes.dropIdle();
    // A log that is only backed up is woken by its restore points.
    Defects.guardEach(
        logs.stream().filter(it -> it.isTiered() || !it.terms().isBackedUp()).toList(),
        TieredLog::wake);
    long sum =
        logs.stream().filter(TieredLog::isLeader).mapToLong(it -> it.local().highWatermark()).sum();
    if (sum != highWatermarkSum) {
      highWatermarkSum = sum;
      host.onAppends();
    }
    return CompletableFuture.completedStage(host.settings().taskIntervalMs());
  }

  @Override
  public CompletionStage<WholeLog> open(PartitionLog local, Replica.Owner owner) {
    return TieredLog.open(local, this, owner);
  }

  @Override
  public boolean mayHaveRecords(LogIdentity log) {
    RemoteTerms terms = host.termsOf(log.topicId());
    return terms.isBackedUp() || terms.isTiered();
  }

  @Override
  public boolean isRestored(LogIdentity log) {
    return host.isRestored(log);
  }

  @Override
  public CompletionStage<Boolean> isAheadOf(LeaderLog log) {
    return new NewerRecords(this, log).exist();
  }

  @Override
  public CompletionStage<Long> seal(LeaderLog log, boolean isMirror) {
    return LogDownload.seal(this, log, isMirror);
  }

  @Override
  public CompletionStage<Boolean> readRest(
      PartitionLog local, Function<ByteBuffer, CompletionStage<?>> append) {
    return asDownload(() -> LogDownload.readRest(this, local, append));
  }

  @Override
  public Download download(LogIdentity log, LogConfig config, LongSupplier roomBytes) {
    return new LogDownload(this, log, config, roomBytes);
  }

  Backoff backoff() {
    return new Backoff(500, host.settings().taskIntervalMs());
  }

  /** The open logs that use the bucket. */
  public Set<TieredLog> logs() {
    return logs;
  }

  @Override
  public boolean isStarted() {
    return isStarted;
  }

  Shard shard() {
    return shard;
  }

  Host host() {
    return host;
  }

  ShardStore store() {
    return store;
  }

  RemoteCache blocks() {
    return blocks;
  }

  /** The cache of catalogs, pages and manifests. Separate, so that blocks cannot evict them. */
  RemoteCache indexes() {
    return indexes;
  }

  /** Restores one log, once the broker has memory for that. */
  <T> CompletionStage<T> asDownload(Supplier<CompletionStage<T>> work) {
    return memory.downloads.runOn(shard, work);
  }

  Tasks tasks() {
    return tasks;
  }

  Permits rounds() {
    return rounds;
  }

  /** Separate from {@link #rounds}, which slow uploads may hold for a long time. */
  Permits seedSearches() {
    return seedSearches;
  }

  /** Runs work that holds one object in memory, once the broker has room for it. */
  <T> CompletionStage<T> asUpload(Supplier<CompletionStage<T>> work) {
    return memory.uploads.runOn(shard, work);
  }

  /** Runs a segment upload, once a broker-wide permit is free. */
  <T> CompletionStage<T> asSegmentUpload(Supplier<CompletionStage<T>> work) {
    return memory.segments.runOn(shard, work);
  }

  /** Whether the upload quota allows an upload now. Check again after waiting for memory. */
  boolean mayUpload() {
    return host.settings().copies().admits(nowNs());
  }

  /** The pause before a throttled upload checks the quota again. */
  CompletionStage<Void> throttle() {
    return Stages.after(shard, THROTTLE_MS);
  }

  LongAdder downloadingBytes() {
    return memory.downloadingBytes;
  }

  LongAdder verifiedBytes() {
    return memory.verifiedBytes;
  }

  int objectBytes() {
    return memory.objectBytes;
  }

  CompletionStage<Long> generation() {
    return store.here(host.bucket().generation());
  }

  long nowNs() {
    return shard.clock().monotonicNs();
  }
}
