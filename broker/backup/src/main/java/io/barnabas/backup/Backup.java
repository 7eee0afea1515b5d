package io.barnabas.backup;

import static io.barnabas.environment.Stages.recovery;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.BackupConfig;
import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.transaction.CommitHold;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Backoff;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.protocol.backup.PointResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.remotelog.catalog.SavedLog;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does a broker's cluster-wide work on the bucket. The lowest-id broker in service that has backup
 * enabled creates and expires restore points; it is safe if two brokers do so at once. Without
 * backup, the only work is to purge deleted topics. Confined to the home shard.
 */
public final class Backup {
  /** Brokers that take part in restore points include this feature in their registration. */
  public static final FeatureRange FEATURE =
      new FeatureRange("barnabas.backup", (short) 0, (short) 1);

  static final String LACK = "lacks remote.backup.enable=true, or runs Apache Kafka";

  private static final Logger LOG = LoggerFactory.getLogger(Backup.class);
  private static final long SCAN_PATIENCE_MS = 2_000;
  private static final String POINT = "The restore point";
  private static final String EXPIRY = "The expiry of restore points";
  private static final int EXPIRIES_PER_PERIOD = 8;

  private final BackupConfig config;
  private final CurrentImage current;
  private final Shard home;
  private final Partitions partitions;
  private final DeletedTopics deleted;
  private final MetadataBackup metadata;
  private final NewestPoint newest;
  private final PointClock clock;
  private final BackupLag lag;
  private final RestorePointExpiry history;
  private final PointRequests requests;
  private final FrozenPartitions frozen;
  private final ShutdownBackup shutdown;
  private final Tasks tasks;
  private final long intervalMs;

  /** Why each kind of work failed the last time. */
  private final Map<String, String> troubles = new ConcurrentSkipListMap<>();

  private @Nullable RestorePointParticipant own;
  private @Nullable OtherBrokers others;
  private CompletableFuture<?> expiry = CompletableFuture.completedFuture(null);
  private CompletableFuture<?> scan = CompletableFuture.completedFuture(null);
  private long nextExpiryMs = Long.MIN_VALUE;
  private long nextPointMs = Long.MIN_VALUE;

  /** Even requested points leave a pause, in which held transaction commits finish. */
  private long earliestPointMs = Long.MIN_VALUE;

  private long scannedGeneration;
  private int partialPoints;
  private boolean hasListed;
  private boolean hasStalePoints;

  /**
   * Whether the extra expiry after the first complete restore point has been started. That expiry
   * removes a backup written by 0.3.0.
   */
  private boolean hasReplacedReleased;

  private volatile String misconfiguration = "";
  private List<Integer> differing = List.of();

  public Backup(BrokerConfig broker, CurrentImage current, Partitions partitions) {
    this.current = current;
    this.partitions = partitions;
    config = broker.backup();
    home = current.home();
    tasks = new Tasks(home);
    deleted = new DeletedTopics(current, config);
    metadata = new MetadataBackup(broker, current.store());
    newest = new NewestPoint(current.store());
    clock = new PointClock(current.store());
    lag = new BackupLag(home.clock());
    history = new RestorePointExpiry(current, config, deleted);
    requests = new PointRequests(current, this::send);
    frozen = new FrozenPartitions(current, partitions);
    shutdown = new ShutdownBackup(broker, current, this::send, requests, frozen);
    intervalMs = config.checkIntervalMs(broker.remoteLog().taskIntervalMs());
  }

  /**
   * Whether the topic is backed up. Transaction state is not, because a restore ends all open
   * transactions.
   */
  public static boolean covers(String topic) {
    return !topic.equals(InternalTopics.TRANSACTIONS);
  }

  /** Returns the ids of the brokers in service that have backup enabled, in ascending order. */
  public static List<Integer> members(ClusterImage image) {
    return inService(image, true);
  }

  private static List<Integer> inService(ClusterImage image, boolean hasBackup) {
    return image.brokers().values().stream()
        .filter(it -> it.isInService() && it.features().contains(FEATURE) == hasBackup)
        .map(BrokerRegistration::id)
        .toList();
  }

  /** Fails if a new, empty cluster is about to start on a bucket that holds a backup. */
  public CompletionStage<Void> checkStart() {
    return config.isEnabled() ? new NewClusterCheck(current).run() : Stages.done();
  }

  /** To be called before {@link #start}. */
  public void join(HostedCoordinators<TransactionCoordinator> transactions, OtherBrokers brokers) {
    own =
        config.isEnabled()
            ? new RestorePointParticipant(current, config, partitions, transactions, tasks)
            : null;
    others = brokers;
  }

  /** To be called when the broker is in service. */
  public void start() {
    current
        .controller()
        .addListener(
            (before, _, delta) ->
                delta
                    .topics()
                    .deleted()
                    .forEach(it -> deleted.onDeleted(SavedTopic.of(before, it))));
    current.controller().addListener((_, after, _) -> frozen.onImage(after));
    Task task =
        tasks
            .loop("backup", Backoff.fixed(intervalMs), this::run)
            .mayTake(2 * config.maxLagMs() + 600_000);
    if (config.isEnabled()) {
      requests.start(task);
    }
    task.runNow();
  }

  public PointRequests requests() {
    return requests;
  }

  /** Hands the leaderships over, and saves the partitions that no other broker will save. */
  public CompletionStage<Void> leave(Supplier<CompletionStage<Void>> handOver) {
    return config.isEnabled() ? shutdown.leave(handOver) : handOver.get();
  }

  public void close() {
    tasks.close();
  }

  /**
   * Handles a step of a restore point or of a shutdown, or returns empty for any other request. May
   * be called from any shard.
   */
  public Optional<CompletionStage<WriteTxnMarkersResponse>> serve(
      Shard asker, WriteTxnMarkersRequest request) {
    return RestorePointProtocol.Request.in(request)
        .map(
            it ->
                Stages.ask(asker, home, () -> take(it))
                    .thenApply(RestorePointProtocol.Response::encode))
        .or(() -> shutdown.serve(asker, request));
  }

  private CompletionStage<RestorePointProtocol.Response> take(
      RestorePointProtocol.Request request) {
    lag.onStep(request);
    if (request.step() == RestorePointProtocol.Step.END) {
      troubles.compute(POINT, (_, _) -> request.text().isEmpty() ? null : request.text());
    }
    return own == null
        ? completedStage(RestorePointProtocol.Response.refused("it " + LACK))
        : own.take(request);
  }

  private CompletionStage<RestorePointProtocol.Response> ask(
      int broker, RestorePointProtocol.Request request) {
    return broker == current.nodeId()
        ? take(request)
        : send(broker, request.encode()).thenApply(RestorePointProtocol.Response::in);
  }

  private CompletionStage<WriteTxnMarkersResponse> send(
      int broker, WriteTxnMarkersRequest request) {
    return Objects.requireNonNull(others).ask(home, broker, request, WriteTxnMarkersResponse.class);
  }

  /** Finds the partition's entry in the newest restore point. May be called from any shard. */
  public CompletionStage<Optional<SavedLog>> saved(Shard asker, SavedLog.Key key) {
    return Stages.ask(asker, home, () -> newest.find(key, generation()));
  }

  private long generation() {
    return BucketClaim.of(current.controller().image()).generation();
  }

  /** May be called from any thread. */
  public void writeMetrics(MetricWriter out, MetricType type) {
    if (config.isEnabled()) {
      out.gauge(type, "BackupLagMs", lag.ms());
      out.gauge(type, "BackupMaxLagMs", config.maxLagMs());
    }
  }

  /**
   * Returns the current problem of the backup as a whole, if any. May be called from any thread.
   */
  public Optional<String> trouble() {
    if (config.isEnabled() && lag.ms() > config.maxLagMs()) {
      return Optional.of(
          "the backup is %d s behind: %s"
              .formatted(
                  lag.ms() / 1000,
                  troubles.getOrDefault(POINT, "the next restore point is not uploaded yet")));
    }
    return Optional.of(misconfiguration)
        .filter(it -> !it.isEmpty())
        .or(current.bucket().store()::trouble)
        .or(
            () ->
                troubles.entrySet().stream()
                    .filter(it -> !it.getKey().equals(POINT))
                    .map(it -> it.getKey() + " failed: " + it.getValue())
                    .findFirst());
  }

  private CompletionStage<Long> run() {
    ClusterImage image = current.controller().image();
    List<Integer> members = members(image);
    boolean isInCharge =
        requests.areWaiting()
            || (members.isEmpty()
                ? generation() > 0 && image.isFirstInService(current.nodeId())
                : members.getFirst() == current.nodeId());
    if (!isInCharge || scannedGeneration != generation()) {
      scannedGeneration = generation();
      deleted.invalidate();
      differing = List.of();
      troubles.keySet().retainAll(Set.of(POINT));
    }
    return Stages.settled(
            hasListed
                ? Stages.done()
                : RestorePoints.list(current.store()).thenAccept(this::onListed))
        .thenRun(() -> misconfiguration = misconfiguration(image))
        .thenCompose(
            _ -> isInCharge ? recordDeletedTopics().thenCompose(_ -> work()) : Stages.done())
        .thenApply(
            _ ->
                isInCharge && config.isEnabled()
                    ? Math.clamp(dueMs() - nowMs(), 0, intervalMs)
                    : intervalMs);
  }

  /** A requested point waits only briefly, because the scan needs a controller that may be gone. */
  private CompletionStage<Void> recordDeletedTopics() {
    if (scan.isDone()) {
      scan = noted("Recording deleted topics", deleted::scan);
    }
    return requests.awaitUnlessRequested(scan, SCAN_PATIENCE_MS);
  }

  /**
   * With backup disabled, the listing is repeated until the operator has deleted the restore
   * points.
   */
  private void onListed(RestorePoints all) {
    hasListed = config.isEnabled() || all.names().isEmpty();
    hasStalePoints = !hasListed;
    lag.onListed(all.names().stream().filter(it -> it.generation() == generation()).toList());
  }

  private String misconfiguration(ClusterImage image) {
    List<Integer> lacking = inService(image, false);
    if (members(image).isEmpty()) {
      return hasStalePoints
          ? "the bucket has restore points, but no broker has remote.backup.enable=true. Nothing is backed up, and nothing is deleted from the bucket: enable backup again, or delete the objects under backup/"
          : "";
    }
    if (!lacking.isEmpty()) {
      return "the backup omits the partitions led by brokers %s: each of these brokers %s"
          .formatted(lacking, LACK);
    }
    return differing.isEmpty()
        ? ""
        : "on brokers %s, remote.backup.key or remote.backup.retention.ms differs from broker %d"
            .formatted(differing, current.nodeId());
  }

  private long dueMs() {
    return requests.areWaiting() ? earliestPointMs : nextPointMs;
  }

  private CompletionStage<Void> work() {
    if (!config.isEnabled()) {
      inBackground(
          "Removing deleted topics", () -> deleted.purge(_ -> !current.bucket().keepsHistory()));
    }
    if (!config.isEnabled() || nowMs() < dueMs()) {
      return Stages.done();
    }
    long startMs = nowMs();
    var cut = new RestorePointCoordinator(current, this::ask, frozen, deleted::isDeleted, requests);
    var result = new PointResponse();
    requests.onBegin();
    return noted(
            POINT,
            () ->
                makePoint(cut)
                    .thenAccept(
                        it -> {
                          result.id(it.name().id()).timeMs(it.name().timeMs());
                          onPoint(it);
                        }))
        .thenRun(
            () -> {
              String trouble = troubles.getOrDefault(POINT, "");
              cut.end(lag.completeMs(), trouble);
              requests.onEnd(
                  result
                      .hasCommits(cut.hasCommits())
                      .trouble(RestorePointProtocol.shortened(trouble)));
              differing = cut.differingFrom(config.digest());
              // Retry soon after a partial restore point: causes such as an election or a broker
              // start are brief.
              partialPoints = trouble.isEmpty() ? 0 : Math.min(partialPoints + 1, 30);
              long pauseMs =
                  Math.min(
                      config.pointIntervalMs(),
                      partialPoints == 0 ? Long.MAX_VALUE : 500L << partialPoints);
              earliestPointMs = nowMs() + CommitHold.MAX_MS;
              nextPointMs = Math.max(startMs + pauseMs, earliestPointMs);
            });
  }

  private CompletionStage<RestorePoint> makePoint(RestorePointCoordinator cut) {
    return current
        .generation()
        .thenCompose(
            generation ->
                newest
                    .refresh()
                    .thenCompose(_ -> clock.synchronize(newest.name()))
                    .thenCompose(
                        _ ->
                            makePoint(cut, generation, newest.nextNumber(), newest.in(generation))))
        // Check ownership again: a restore may have taken over the bucket during the upload.
        .thenCompose(
            point ->
                current
                    .generation()
                    .thenCompose(_ -> point.write(current.store()))
                    .thenApply(_ -> point));
  }

  private CompletionStage<RestorePoint> makePoint(
      RestorePointCoordinator cut, long generation, long number, @Nullable RestorePoint before) {
    RestorePoint.Name last = newest.name();
    long leastMs = last == null ? 0 : last.timeMs() + 1;
    return cut.run(number, () -> clock.nowMs(leastMs))
        .thenCompose(
            image ->
                metadata
                    .save(image, generation, number, before)
                    .thenApply(copy -> cut.point(image, generation, copy, before)));
  }

  private void onPoint(RestorePoint point) {
    newest.set(point);
    boolean isFirst = point.name().isComplete() && !hasReplacedReleased;
    if (expiry.isDone() && (nowMs() >= nextExpiryMs || isFirst || troubles.containsKey(EXPIRY))) {
      nextExpiryMs = nowMs() + config.mergePeriodMs() / EXPIRIES_PER_PERIOD;
      hasReplacedReleased |= isFirst;
      inBackground(EXPIRY, history::expire);
    }
    if (!point.name().isComplete()) {
      throw ClusterRestore.refusal("it lacks " + String.join("; ", point.gaps()));
    }
    lag.onComplete(point.name().timeMs(), clock.nowMs());
  }

  private void inBackground(String what, Supplier<CompletionStage<?>> work) {
    if (expiry.isDone()) {
      expiry = noted(what, work);
      Stages.watch(expiry);
    }
  }

  private CompletableFuture<?> noted(String what, Supplier<CompletionStage<?>> work) {
    return Stages.attempt(() -> work.get().thenRun(() -> troubles.remove(what)))
        .exceptionally(
            recovery(
                failure -> {
                  String cause = String.valueOf(failure.getMessage());
                  if (troubles.put(what, cause) == null && !tasks.isClosed()) {
                    LOG.warn("{} failed, retrying: {}", what, cause);
                  }
                  return null;
                }))
        .toCompletableFuture();
  }

  private long nowMs() {
    return home.clock().monotonicNs() / 1_000_000;
  }
}
