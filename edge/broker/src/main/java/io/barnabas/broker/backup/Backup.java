package io.barnabas.broker.backup;

import static io.barnabas.environment.task.Stages.recovery;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.environment.Internal;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Tasks;
import io.barnabas.metadata.config.BackupConfig;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.controller.EffectiveConfig;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker's work on the bucket beyond its partitions. Every broker measures its lag. The one with
 * the lowest id in service copies the metadata and looks after deleted topics; two at once do no
 * harm. Home shard.
 */
@Internal
public final class Backup {
  private static final Logger LOG = LoggerFactory.getLogger(Backup.class);

  private final BrokerConfig broker;
  private final BackupConfig config;
  private final CurrentImage current;
  private final Shard home;
  private final Partitions partitions;
  private final DeletedTopics deleted;
  private final MetadataCopies copies;
  private final Tasks tasks;
  private final long intervalMs;
  private final Map<Integer, Lag> shardLags = new ConcurrentHashMap<>();

  /** Why each kind of work failed the last time. */
  private final Map<String, String> troubles = new TreeMap<>();

  private CompletableFuture<?> round = CompletableFuture.completedFuture(null);
  private CompletableFuture<?> purge = round;
  private ClusterImage copied = ClusterImage.empty("");
  private long copiedMs;
  private volatile Lag metadataLag;

  /**
   * The bucket has all that was committed before this monotonic time.
   *
   * @param topic that is furthest behind; empty for the metadata
   */
  record Lag(long sinceMs, String topic, String cause) {}

  public Backup(BrokerConfig broker, CurrentImage current, Partitions partitions) {
    this.broker = broker;
    this.current = current;
    this.partitions = partitions;
    config = broker.backup();
    home = current.home();
    tasks = new Tasks(home);
    metadataLag = new Lag(nowMs(home), "", "this broker, which is starting");
    deleted = new DeletedTopics(current, config);
    copies = new MetadataCopies(current.store(), config);
    intervalMs = config.checkIntervalMs(broker.remoteLog().taskIntervalMs());
  }

  /** Transaction state could be older or newer than the partitions, so a restore begins without. */
  public static boolean covers(String topic) {
    return !topic.equals(InternalTopics.TRANSACTIONS);
  }

  /** To be called when the broker is in service. */
  public void start() {
    copiedMs = nowMs(home);
    current
        .controller()
        .addListener(
            (before, _, delta) ->
                delta
                    .topics()
                    .deleted()
                    .forEach(it -> deleted.onDeleted(SavedTopic.of(before, it))));
    if (config.isEnabled()) {
      partitions.orderAll(this::measure);
    }
    tasks.every("metadata backup", intervalMs, this::tick).runNow();
  }

  public void close() {
    tasks.close();
  }

  /** Any thread. */
  public void writeMetrics(MetricWriter out, MetricType type) {
    lag()
        .ifPresent(
            it -> {
              out.gauge(type, "BackupLagMs", ageMs(it));
              out.gauge(type, "BackupMaxLagMs", config.maxLagMs());
            });
  }

  /** Why the lag is too high, by topic. Any thread. */
  public Map<String, String> overdue() {
    return lag()
        .filter(it -> ageMs(it) > config.maxLagMs())
        .map(
            it ->
                Map.of(
                    it.topic(),
                    "the backup is %d s behind, in %s".formatted(ageMs(it) / 1000, it.cause())))
        .orElse(Map.of());
  }

  /** Of what this broker is to back up; empty if backup is off. */
  private Optional<Lag> lag() {
    return Stream.concat(shardLags.values().stream(), Stream.of(metadataLag))
        .min(Comparator.comparingLong(Lag::sinceMs))
        .filter(_ -> config.isEnabled());
  }

  /** Ends with the shard. */
  private void measure(ShardPartitions hosted) {
    Shard shard = hosted.shard();
    BackupLag lag = new BackupLag(nowMs(shard));
    Runnable sample =
        () ->
            shardLags.put(
                shard.index(), lag.measure(hosted.remote().orElseThrow().logs(), nowMs(shard)));
    new Tasks(shard).every("backup lag", intervalMs, sample).runNow();
  }

  private void tick() {
    if (!isInCharge(current.controller().image())) {
      deleted.invalidate();
      copiedMs = nowMs(home);
    } else if (round.isDone()) {
      round =
          noted("Noting deleted topics", deleted::scan)
              .thenCompose(_ -> noted("The backup of the metadata", this::copyIfChanged))
              .thenRun(
                  () -> {
                    if (purge.isDone()) {
                      purge = noted("Removing deleted topics", deleted::purge);
                      Stages.watch(purge);
                    }
                  });
      Stages.watch(round);
    }
    metadataLag =
        new Lag(
            copiedMs,
            "",
            "the metadata: " + troubles.values().stream().findFirst().orElse("its upload is slow"));
  }

  private boolean isInCharge(ClusterImage image) {
    return (config.isEnabled() || BucketClaim.of(image).generation() > 0)
        && image.isFirstInService(current.nodeId());
  }

  private CompletableFuture<?> noted(String what, Supplier<CompletionStage<?>> work) {
    return Stages.attempt(() -> work.get().thenRun(() -> troubles.remove(what)))
        .exceptionally(
            recovery(
                failure -> {
                  String cause = String.valueOf(failure.getMessage());
                  if (troubles.put(what, cause) == null && !tasks.isClosed()) {
                    LOG.warn("{} failed, and is tried again: {}", what, cause);
                  }
                  return null;
                }))
        .toCompletableFuture();
  }

  /** Without what changes in an idle cluster too: the offset, and the claim's sequence number. */
  private static ClusterImage essence(ClusterImage image) {
    ImageDelta delta = new ImageDelta(image);
    BucketClaim claim = BucketClaim.of(image);
    new BucketClaim(claim.ownerId(), claim.generation(), 0).records().forEach(delta::replay);
    return delta.applyUpTo(0);
  }

  private CompletionStage<?> copyIfChanged() {
    long beganMs = nowMs(home);
    boolean isDue =
        config.isEnabled() && !essence(current.controller().image()).equals(essence(copied));
    return (isDue
            ? current
                .generation()
                .thenCompose(
                    generation -> copies.list().thenCompose(names -> copy(generation, names)))
            : Stages.done())
        .thenRun(() -> copiedMs = beganMs);
  }

  /** The image is taken after the listing, so a higher number never has older metadata. */
  private CompletionStage<Void> copy(long generation, List<MetadataCopies.Name> names) {
    List<MetadataCopies.Name> older =
        names.stream().filter(it -> it.generation() <= generation).toList();
    var name =
        new MetadataCopies.Name(generation, older.isEmpty() ? 1 : older.getFirst().number() + 1);
    return current
        .get()
        .thenCompose(
            image ->
                copies
                    .write(
                        name,
                        new MetadataCopies.Copy(
                            home.clock().wallMs(),
                            EffectiveConfig.of(broker, image).backup().retentionDefaults(),
                            image))
                    .thenAccept(
                        isWritten -> {
                          if (!isWritten) {
                            throw new RefusedException(
                                ErrorCode.KAFKA_STORAGE_ERROR, name.key() + " exists already");
                          }
                          copied = image;
                        }))
        .thenCompose(
            _ ->
                Stages.each(
                    home,
                    older.stream().skip(1).toList(),
                    1,
                    it -> copies.store().delete(it.key())));
  }

  private long ageMs(Lag lag) {
    return nowMs(home) - lag.sinceMs();
  }

  private static long nowMs(Shard shard) {
    return shard.clock().monotonicNs() / 1_000_000;
  }
}
