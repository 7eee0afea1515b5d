package io.barnabas.broker.member;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.barnabas.broker.cluster.Heartbeats;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.election.BrokerReport;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.election.PartitionId;
import io.barnabas.metadata.election.ReplicaPlan;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.replication.HandOver;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Connects the heartbeats with this broker's replicas: reports their trouble, and has leaders hand
 * over without loss, on request or before a shutdown. Confined to the home shard.
 */
final class Leaderships implements Heartbeats.Broker {
  private static final long CHECK_MS = 100;

  /** A slow replica learns of the shutdown within a second, and is at most a few syncs behind. */
  private static final long RETURN_MS = 4_000;

  private final BrokerConfig config;
  private final ClusterMember member;

  /** How many of this broker's fetchers have lost each leader. */
  private final Map<Integer, Integer> unreachable = new TreeMap<>();

  /** The partitions whose reassignments wait only for this leader's hand-over. */
  private final Set<PartitionId> movingAway = new LinkedHashSet<>();

  /** Whether the shutdown has waited for slow replicas. It does so once. */
  private boolean hasWaited;

  Leaderships(BrokerConfig config, ClusterMember member) {
    this.config = config;
    this.member = member;
  }

  void onFetcherNews(int leader, boolean isReachable) {
    unreachable.merge(leader, isReachable ? -1 : 1, Integer::sum);
    unreachable.remove(leader, 0);
  }

  @Override
  public BrokerReport report() {
    return new BrokerReport(
        member.slowDisks().isAnyAvoided(), !hasWaited, new TreeSet<>(unreachable.keySet()));
  }

  @Override
  public boolean hasGivenUp() {
    return member.slowDisks().hasLostMetadata();
  }

  @Override
  public boolean mustPrepareAgain() {
    return !hasWaited && !partitionsThatNeed().isEmpty();
  }

  @Override
  public void handOver(List<PartitionId> asked) {
    asked.forEach(this::handOver);
    movingAway.removeIf(it -> !isMovingAway(member.controller().image(), it));
    movingAway.forEach(this::handOver);
  }

  private void handOver(PartitionId id) {
    TopicImage topic = member.controller().image().topics().find(id.topicId());
    if (topic != null) {
      member
          .partitions()
          .handOver(new TopicPartition(topic.name(), id.number()), IsrChangeReason.RETURN, true);
    }
  }

  /** To be called once the partitions have got the image. */
  void onImage(ClusterImage image, ImageDelta delta) {
    for (TopicDelta topic : delta.topics().changed()) {
      for (int number : topic.changedPartitions()) {
        PartitionId id = new PartitionId(topic.id(), number);
        if (isMovingAway(image, id)) {
          movingAway.add(id);
          handOver(id);
        }
      }
    }
  }

  private boolean isMovingAway(ClusterImage image, PartitionId id) {
    TopicImage topic = image.topics().find(id.topicId());
    PartitionImage partition = topic == null ? null : topic.partition(id.number());
    return partition != null
        && partition.leader() == config.nodeId()
        && partition.replicaSet().removing().contains(config.nodeId())
        && ReplicaPlan.of(partition).isReached(partition.isr());
  }

  /** Lets slow replicas rejoin where this broker will be missed, and the followers catch up. */
  CompletionStage<Void> prepareStop() {
    Shard home = member.home();
    member.slowDisks().onStopping();
    long untilNs = home.clock().monotonicNs() + MILLISECONDS.toNanos(RETURN_MS);
    Set<TopicPartition> awaited = partitionsThatNeed();
    hasWaited |= !awaited.isEmpty();
    return Stages.repeat(
            home,
            () -> {
              if (!awaited.isEmpty()) {
                awaited.retainAll(partitionsThatNeed());
              }
              return awaited.isEmpty() || home.clock().monotonicNs() - untilNs > 0
                  ? CompletableFuture.completedStage(false)
                  : Stages.after(home, CHECK_MS).thenApply(_ -> true);
            })
        .thenCompose(_ -> onAllLeaders(HandOver::awaitLaggards))
        .thenCompose(_ -> onAllLeaders(HandOver::beforeStop));
  }

  private CompletionStage<Void> onAllLeaders(Function<HandOver, CompletionStage<Void>> step) {
    return member
        .partitions()
        .askAll(
            member.home(), shard -> Stages.all(shard.leaders(), it -> step.apply(it.handOver())))
        .thenAccept(_ -> {});
  }

  private Set<TopicPartition> partitionsThatNeed() {
    ClusterImage image = member.controller().image();
    Elections elections = new Elections(config, image);
    Set<TopicPartition> found = new HashSet<>();
    for (TopicImage topic : image.topics().all()) {
      elections
          .partitionsThatNeed(config.nodeId(), topic)
          .forEach(it -> found.add(new TopicPartition(topic.name(), it)));
    }
    return found;
  }
}
