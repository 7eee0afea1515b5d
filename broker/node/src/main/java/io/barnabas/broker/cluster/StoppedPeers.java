package io.barnabas.broker.cluster;

import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.session.BrokerProbe;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.replication.InSyncChanges.Rival;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects which other brokers are down while no controller is reachable. A broker counts as down if
 * it has shut down cleanly or its listener refuses connections. A timeout changes nothing: this
 * broker may itself be isolated, or a stopped broker's machine may since have been switched off.
 * Thread-safe.
 */
public final class StoppedPeers {
  /** Checks by all partitions within this time share one connection attempt. */
  private static final long GATHER_MS = 50;

  private static final long REFRESH_NS = 1_000_000_000;

  private final Shard home;
  private final Heartbeats heartbeats;
  private final Supplier<ClusterImage> image;
  private final BrokerProbe probe;
  private final OtherBrokers others;
  private final Map<Integer, Finding> findings = new ConcurrentHashMap<>();
  private final Map<Integer, Long> refreshedNs = new ConcurrentHashMap<>();

  /** The probes that have not started yet, by broker. Confined to the home shard. */
  private final Map<Integer, CompletionStage<Boolean>> planned = new HashMap<>();

  /**
   * The result of a probe.
   *
   * @param hasResponded whether the broker responded to this probe or an earlier one
   * @param contactNs this broker's last contact with the controller; any later contact invalidates
   *     the result
   */
  private record Finding(boolean isDown, boolean hasResponded, long contactNs) {}

  public StoppedPeers(
      Shard home,
      Heartbeats heartbeats,
      Supplier<ClusterImage> image,
      BrokerProbe probe,
      OtherBrokers others) {
    this.home = home;
    this.heartbeats = heartbeats;
    this.image = image;
    this.probe = probe;
    this.others = others;
  }

  /** Returns the last known state, and refreshes it in the background if it is stale. */
  boolean seemsDown(int broker) {
    long nowNs = home.clock().monotonicNs();
    Long lastNs = refreshedNs.get(broker);
    if (lastNs == null || nowNs - lastNs > REFRESH_NS) {
      refreshedNs.put(broker, nowNs);
      home.execute(() -> Stages.watch(nextProbe(broker)));
    }
    return wasDown(broker);
  }

  /** Completes on the caller's shard, with the result of a probe that starts after this call. */
  CompletionStage<Boolean> isDown(Shard asker, int broker) {
    return Stages.askLater(asker, home, () -> nextProbe(broker));
  }

  /** Asks some brokers whether they know of a later leader epoch. */
  CompletionStage<Rival> findRival(
      Shard asker, TopicPartition partition, int leaderEpoch, IntPredicate brokers) {
    List<BrokerRegistration> asked =
        image.get().brokers().values().stream().filter(it -> brokers.test(it.id())).toList();
    return Stages.askLater(
            asker, home, () -> Stages.gather(asked, it -> findRival(it, partition, leaderEpoch)))
        .thenApply(all -> all.stream().max(Comparator.naturalOrder()).orElse(Rival.NONE));
  }

  /** A silent broker that was out of service before counts as switched off. */
  private CompletionStage<Rival> findRival(
      BrokerRegistration broker, TopicPartition partition, int leaderEpoch) {
    return nextProbe(broker.id())
        .thenCompose(
            isDown ->
                isDown || !hasResponded(broker.id())
                    ? CompletableFuture.completedStage(
                        isDown || !broker.isInService() ? Rival.NONE : Rival.POSSIBLE)
                    : askForEpoch(broker.id(), partition, leaderEpoch));
  }

  private CompletionStage<Rival> askForEpoch(
      int broker, TopicPartition partition, int leaderEpoch) {
    PartitionImage known =
        image.get().topics().findPartition(partition.topic(), partition.partition());
    int leader = known == null ? PartitionImage.NO_LEADER : known.leader();
    MetadataRequest request =
        new MetadataRequest()
            .allowAutoTopicCreation(false)
            .topics(List.of(new MetadataRequest.MetadataRequestTopic().name(partition.topic())));
    return others
        .ask(home, broker, request, MetadataResponse.class)
        .thenApply(
            response ->
                response.topics().stream()
                    .flatMap(it -> it.partitions().stream())
                    .anyMatch(
                        it ->
                            it.partitionIndex() == partition.partition()
                                && it.leaderEpoch() > leaderEpoch
                                && it.leaderId() != leader))
        .handle(
            Stages.outcome(
                (isLater, failure) ->
                    failure != null ? Rival.POSSIBLE : isLater ? Rival.FOUND : Rival.NONE));
  }

  /** Whether the broker has responded to a probe since the last contact with the controller. */
  private boolean hasResponded(int broker) {
    Finding last = validFinding(broker);
    return last != null && last.hasResponded();
  }

  private @Nullable Finding validFinding(int broker) {
    Finding last = findings.get(broker);
    return last != null && last.contactNs() == heartbeats.contactNs() ? last : null;
  }

  private boolean wasDown(int broker) {
    Finding last = validFinding(broker);
    if (last != null) {
      return last.isDown();
    }
    BrokerRegistration registration = image.get().brokers().get(broker);
    return registration == null || registration.isInControlledShutdown();
  }

  private CompletionStage<Boolean> nextProbe(int broker) {
    return planned.computeIfAbsent(
        broker, _ -> Stages.after(home, GATHER_MS).thenCompose(_ -> probe(broker)));
  }

  private CompletionStage<Boolean> probe(int broker) {
    planned.remove(broker);
    BrokerRegistration registration = image.get().brokers().get(broker);
    return registration == null
        ? CompletableFuture.completedStage(true)
        : probe.probe(registration).thenApply(result -> note(broker, result));
  }

  private boolean note(int broker, BrokerProbe.Result result) {
    boolean wasDown = wasDown(broker);
    boolean isDown =
        switch (result) {
          case GONE -> true;
          case ALIVE -> false;
          case UNKNOWN -> wasDown;
        };
    boolean hasResponded = result == BrokerProbe.Result.ALIVE || hasResponded(broker);
    findings.put(broker, new Finding(isDown, hasResponded, heartbeats.contactNs()));
    return isDown;
  }
}
