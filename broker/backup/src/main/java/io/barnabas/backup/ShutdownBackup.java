package io.barnabas.backup;

import static io.barnabas.backup.RestorePointProtocol.SHUTDOWN_TAG;
import static io.barnabas.backup.RestorePointProtocol.VERSION;
import static io.barnabas.backup.RestorePointProtocol.field;
import static io.barnabas.backup.RestorePointProtocol.find;
import static io.barnabas.environment.Stages.recovery;
import static io.barnabas.environment.Stages.within;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.barnabas.broker.cluster.ImageWait;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.MinInSync;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.backup.PointResponse;
import io.barnabas.protocol.backup.ShutdownRequest;
import io.barnabas.protocol.backup.ShutdownResponse;
import io.barnabas.protocol.message.WriteTxnMarkersRequest;
import io.barnabas.protocol.message.WriteTxnMarkersResponse;
import io.barnabas.remotelog.catalog.SavedLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the backup up to date in a clean shutdown. A partition that stays writable on other
 * brokers needs nothing, because its last leader will save it. The stopping brokers freeze all
 * other partitions, and wait for a complete restore point.
 *
 * <p>A broker marks itself as stopping before it asks the others, so two brokers never rely on each
 * other. Confined to the home shard.
 */
final class ShutdownBackup {
  private static final Logger LOG = LoggerFactory.getLogger(ShutdownBackup.class);
  private static final long PEER_TIMEOUT_MS = 2_000;
  private static final long BUCKET_TIMEOUT_MS = 8_000;
  private static final long IMAGE_TIMEOUT_MS = 1_000;
  private static final long RETRY_MS = 100;

  /**
   * Outlasts an election. A longer fault, such as a crashed broker, must not delay the shutdown.
   */
  private static final long MAX_RETRYING_MS = 5_000;

  private final BrokerConfig config;
  private final CurrentImage current;
  private final Shard home;
  private final BrokerCalls brokers;
  private final PointRequests points;
  private final FrozenPartitions frozen;

  private boolean isStopping;
  private boolean isHandOverFailed;
  private boolean hasUploadedBacklog;
  private long deadlineMs;
  private long retryUntilMs = Long.MAX_VALUE;

  /** The time of the last final restore point that included this broker; 0 if there is none. */
  private long savedMs;

  /** Why this broker has given up; empty if it has not. */
  private String failure = "";

  ShutdownBackup(
      BrokerConfig config,
      CurrentImage current,
      BrokerCalls brokers,
      PointRequests points,
      FrozenPartitions frozen) {
    this.config = config;
    this.current = current;
    this.brokers = brokers;
    this.points = points;
    this.frozen = frozen;
    home = current.home();
  }

  CompletionStage<Void> leave(Supplier<CompletionStage<Void>> handOver) {
    isStopping = true;
    deadlineMs = nowMs() + config.backup().shutdownTimeoutMs();
    if (config.backup().shutdownTimeoutMs() == 0) {
      return handOver.get();
    }
    return save()
        .thenCompose(_ -> warnOfUncommitted())
        .thenCompose(_ -> handOver.get())
        .thenCompose(_ -> saveIfStillLeading())
        .thenRun(this::report);
  }

  /** Without a controller, this broker keeps the partitions that it expected to hand over. */
  private CompletionStage<Void> saveIfStillLeading() {
    if (!failure.isEmpty() || unsaved(Set.of(current.nodeId()), Set.of()).isEmpty()) {
      return Stages.done();
    }
    return ImageWait.until(
            home,
            IMAGE_TIMEOUT_MS,
            () -> !Backup.members(current.controller().image()).contains(current.nodeId()))
        .exceptionallyCompose(
            recovery(
                _ -> {
                  isHandOverFailed = true;
                  return save();
                }));
  }

  private CompletionStage<Void> save() {
    retryUntilMs = Long.MAX_VALUE;
    CompletionStage<String> trouble =
        Stages.repeat(home, () -> round().exceptionallyCompose(recovery(this::retry)))
            .thenApply(_ -> "")
            .exceptionally(recovery(it -> String.valueOf(it.getMessage())));
    return within(
            home,
            leftMs(),
            trouble,
            "the upload took longer than remote.backup.shutdown.timeout.ms")
        .thenAccept(it -> failure = it);
  }

  private CompletionStage<Boolean> retry(Throwable cause) {
    retryUntilMs = Math.min(retryUntilMs, nowMs() + MAX_RETRYING_MS);
    return nowMs() < retryUntilMs
        ? Stages.after(home, RETRY_MS).thenApply(_ -> true)
        : CompletableFuture.failedStage(cause);
  }

  /** Completes with whether another round must follow. */
  private CompletionStage<Boolean> round() {
    return askAll(new ShutdownRequest().brokers(List.of(current.nodeId())))
        .thenCompose(
            responses -> {
              Set<Integer> stopping = offsetSums(responses).keySet();
              Set<Integer> staying = new HashSet<>(responses.keySet());
              staying.removeAll(stopping);
              List<SavedLog.Key> keys = unsaved(stopping, staying);
              // The last broker saves the metadata, even if it has no partition.
              if (!failure.isEmpty() || (keys.isEmpty() && (savedMs > 0 || !staying.isEmpty()))) {
                return completedStage(false);
              }
              return (hasUploadedBacklog ? takeFinalPoint(stopping, keys) : uploadBacklog())
                  .thenApply(_ -> true);
            });
  }

  /** Lists the stopping brokers' partitions that lose their leader, and do not stay writable. */
  private List<SavedLog.Key> unsaved(Set<Integer> stopping, Set<Integer> staying) {
    ClusterImage image = current.controller().image();
    List<SavedLog.Key> keys = new ArrayList<>();
    for (TopicImage topic : image.topics().all()) {
      MinInSync minIsr = EffectiveConfig.ofTopic(config, image, topic.name()).minInSync();
      for (int i = 0; i < topic.partitions().size(); i++) {
        PartitionImage partition = topic.partitions().get(i);
        long successors =
            isHandOverFailed ? 0 : partition.isr().stream().filter(staying::contains).count();
        var key = new SavedLog.Key(topic.name(), topic.id(), i);
        // An offline partition has no successor either, and must not be reported as handed over.
        boolean isOffline =
            partition.isr().isEmpty()
                && partition.replicas().contains(current.nodeId())
                && !frozen.isSaved(key);
        if ((isOffline || partition.isr().stream().anyMatch(stopping::contains))
            && !staying.contains(partition.leader())
            && successors < minIsr.of(partition.replicaSet().replicationFactor())
            && !frozen.isSavedHere(key)) {
          keys.add(key);
        }
      }
    }
    return keys;
  }

  /**
   * Takes a point while clients still write. This keeps the freeze short, and avoids it if the
   * bucket is unusable.
   */
  private CompletionStage<Void> uploadBacklog() {
    if (retryUntilMs == Long.MAX_VALUE) {
      LOG.info("Updating the backup before the shutdown, for at most {} ms", leftMs());
    }
    CompletionStage<Boolean> probe =
        current.store().list(RestorePoint.FOLDER, "", 1).thenApply(_ -> true);
    return within(home, BUCKET_TIMEOUT_MS, probe, false)
        .thenCompose(
            responds -> {
              if (!responds) {
                retryUntilMs = Long.MIN_VALUE;
                throw ClusterRestore.refusal("the object store does not respond");
              }
              return points.take(leftMs() / 3, () -> savedMs == 0);
            })
        .thenAccept(
            point -> {
              if (point.ticket() == 0 && point.id().isEmpty()) {
                throw ClusterRestore.refusal(point.trouble());
              }
              hasUploadedBacklog = true;
              retryUntilMs = Long.MAX_VALUE;
            });
  }

  /**
   * Stops waiting if another broker announces a final point, which may have these partitions too.
   */
  private CompletionStage<Void> takeFinalPoint(Set<Integer> stopping, List<SavedLog.Key> keys) {
    long knownMs = savedMs;
    return freeze(stopping, keys)
        .thenCompose(
            before ->
                points
                    .take(leftMs(), () -> savedMs == knownMs)
                    .thenCompose(
                        point ->
                            savedMs == knownMs ? announce(point, before, keys) : Stages.done()));
  }

  /** Completes with each stopping broker's offset sum, once no append is in flight. */
  private CompletionStage<Map<Integer, Long>> freeze(
      Set<Integer> stopping, List<SavedLog.Key> keys) {
    return askAll(request(stopping, keys))
        .thenApply(
            responses -> {
              Map<Integer, Long> sums = offsetSums(responses);
              sums.keySet().retainAll(stopping);
              return sums;
            })
        .thenCompose(
            sums ->
                sums.containsValue(FrozenPartitions.APPENDS_IN_FLIGHT) && leftMs() > 0
                    ? Stages.after(home, RETRY_MS).thenCompose(_ -> freeze(stopping, keys))
                    : completedStage(sums));
  }

  private CompletionStage<Void> announce(
      PointResponse point, Map<Integer, Long> before, List<SavedLog.Key> keys) {
    if (!point.trouble().isEmpty()) {
      throw ClusterRestore.refusal("the last restore point failed: " + point.trouble());
    }
    return freeze(before.keySet(), keys)
        .thenCompose(
            after -> {
              if (!after.equals(before)) {
                throw ClusterRestore.refusal("partitions changed during the last restore point");
              }
              return Stages.settled(
                  askAll(
                      request(before.keySet(), keys)
                          .savedMs(point.timeMs())
                          .hasCommits(point.hasCommits())));
            });
  }

  private static ShutdownRequest request(Set<Integer> stopping, List<SavedLog.Key> keys) {
    return new ShutdownRequest()
        .brokers(List.copyOf(stopping))
        .partitions(
            keys.stream()
                .map(
                    it ->
                        new ShutdownRequest.PartitionData()
                            .topic(it.topic())
                            .topicId(it.topicId())
                            .partition(it.partition()))
                .toList());
  }

  private static Map<Integer, Long> offsetSums(Map<Integer, ShutdownResponse> responses) {
    Map<Integer, Long> sums = new TreeMap<>();
    responses.forEach(
        (broker, it) -> {
          if (it.isStopping()) {
            sums.put(broker, it.offsetSum());
          }
        });
    return sums;
  }

  /** Asks this broker and all unfenced ones. The result omits those that do not respond. */
  private CompletionStage<Map<Integer, ShutdownResponse>> askAll(ShutdownRequest request) {
    Map<Integer, ShutdownResponse> responses = new TreeMap<>();
    List<Integer> all =
        current.controller().image().brokers().values().stream()
            .filter(it -> !it.isFenced() || it.id() == current.nodeId())
            .map(BrokerRegistration::id)
            .toList();
    return Stages.all(
            all,
            broker ->
                ask(broker, request)
                    .thenAccept(response -> response.ifPresent(it -> responses.put(broker, it))))
        .thenApply(_ -> responses);
  }

  /** A broker without a bucket ignores the request, and counts as staying. */
  private CompletionStage<Optional<ShutdownResponse>> ask(int broker, ShutdownRequest request) {
    if (broker == current.nodeId()) {
      return handle(request).thenApply(Optional::of);
    }
    CompletionStage<Optional<ShutdownResponse>> response =
        brokers
            .ask(
                broker,
                new WriteTxnMarkersRequest().unknownTaggedFields(field(SHUTDOWN_TAG, request)))
            .thenApply(
                it ->
                    find(
                        it.unknownTaggedFields(),
                        SHUTDOWN_TAG,
                        bytes -> ShutdownResponse.read(bytes, VERSION)))
            .thenApply(it -> Optional.of(it.orElseGet(ShutdownResponse::new)))
            .exceptionally(recovery(_ -> Optional.empty()));
    return within(home, PEER_TIMEOUT_MS, response, Optional.empty());
  }

  /** Returns empty for any other request. May be called from any shard. */
  Optional<CompletionStage<WriteTxnMarkersResponse>> serve(
      Shard asker, WriteTxnMarkersRequest request) {
    return find(
            request.unknownTaggedFields(), SHUTDOWN_TAG, it -> ShutdownRequest.read(it, VERSION))
        .map(
            asked ->
                Stages.ask(asker, home, () -> handle(asked))
                    .thenApply(
                        it ->
                            new WriteTxnMarkersResponse()
                                .unknownTaggedFields(field(SHUTDOWN_TAG, it))));
  }

  private CompletionStage<ShutdownResponse> handle(ShutdownRequest request) {
    Set<SavedLog.Key> keys =
        request.partitions().stream()
            .map(it -> new SavedLog.Key(it.topic(), it.topicId(), it.partition()))
            .collect(Collectors.toSet());
    frozen.note(request, keys);
    var response = new ShutdownResponse().isStopping(isStopping);
    if (!isStopping || !request.brokers().contains(current.nodeId())) {
      return completedStage(response);
    }
    if (request.savedMs() > 0) {
      savedMs = request.savedMs();
      points.forget();
    }
    frozen.freeze(keys);
    return frozen.offsetSum(keys).thenApply(sum -> response.offsetSum(sum));
  }

  private CompletionStage<Void> warnOfUncommitted() {
    return frozen
        .uncommitted()
        .thenAccept(
            keys -> {
              if (!keys.isEmpty()) {
                LOG.warn(
                    "The backup lacks the uncommitted records of {}. Producers with acks=1 may have had them acknowledged",
                    RestorePointCoordinator.describe(keys, "too few in-sync replicas"));
              }
            });
  }

  private void report() {
    if (!failure.isEmpty()) {
      LOG.error(
          "The backup is NOT up to date: {}. If you need this node's latest records, keep its disks until you have restarted it and 'barnabas backup' has succeeded",
          failure);
    } else if (savedMs > 0) {
      LOG.info(
          "The backup is up to date with the restore point of {}", Instant.ofEpochMilli(savedMs));
    } else {
      LOG.info("The remaining brokers continue the backup of this broker's partitions");
    }
  }

  private long leftMs() {
    return Math.max(0, deadlineMs - nowMs());
  }

  private long nowMs() {
    return home.clock().monotonicNs() / 1_000_000;
  }
}
