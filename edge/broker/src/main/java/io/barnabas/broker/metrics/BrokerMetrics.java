package io.barnabas.broker.metrics;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.cluster.ClusterMember;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.ReplicaFaults;
import io.barnabas.broker.partition.ShardPartitions;
import io.barnabas.console.figures.BrokerFigures;
import io.barnabas.console.figures.BrokerTraffic;
import io.barnabas.console.figures.ClusterFigures;
import io.barnabas.console.figures.GroupCount;
import io.barnabas.console.figures.PartitionFigures;
import io.barnabas.console.figures.ReplicaFigures;
import io.barnabas.console.figures.RequestFigures;
import io.barnabas.console.figures.Traffic;
import io.barnabas.coordinator.group.GroupCoordinator;
import io.barnabas.coordinator.group.GroupKind;
import io.barnabas.environment.Shard;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.Standing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Adds up what all shards count, when somebody asks. */
public final class BrokerMetrics {
  private final int nodeId;
  private volatile boolean isController;
  private final ClusterMember member;
  private final HostedCoordinators<GroupCoordinator> groups;
  private final GroupCounters groupCounters;
  private final List<ShardMetrics> shards;

  public BrokerMetrics(
      BrokerConfig config,
      List<Shard> shards,
      ClusterMember member,
      HostedCoordinators<GroupCoordinator> groups,
      GroupCounters groupCounters) {
    this.nodeId = config.nodeId();
    if (member.controller() instanceof ActiveController active) {
      isController = active.own().isLeading();
      active.own().addLeadershipListener(isLeading -> isController = isLeading);
    } else {
      isController = true;
    }
    this.member = member;
    this.groups = groups;
    this.groupCounters = groupCounters;
    this.shards =
        shards.stream()
            .map(
                shard ->
                    new ShardMetrics(
                        shard, topic -> member.image().get().topics().find(topic) != null))
            .toList();
  }

  /** The counters of a shard, to be used on it. */
  public ShardMetrics of(Shard shard) {
    return shards.get(shard.index());
  }

  /** Asks all shards for what they counted, and waits for that; not to be called on a shard. */
  public BrokerFigures figures() {
    ClusterImage image = member.image().get();
    Set<String> topics =
        image.topics().all().stream().map(TopicImage::name).collect(Collectors.toSet());
    List<Part> parts =
        member
            .partitions()
            .askAll(
                member.home(),
                owner -> CompletableFuture.completedStage(partOf(owner, image, topics)))
            .toCompletableFuture()
            .join();
    Map<String, RequestFigures> requests = new HashMap<>();
    Map<String, Traffic> byTopic = new HashMap<>();
    Traffic allTopics = Traffic.NONE;
    List<PartitionFigures> partitions = new ArrayList<>();
    for (Part part : parts) {
      part.requests().forEach((api, times) -> requests.merge(api, times, RequestFigures::plus));
      part.topics().forEach((topic, traffic) -> byTopic.merge(topic, traffic, Traffic::plus));
      allTopics = allTopics.plus(part.allTopics());
      partitions.addAll(part.partitions());
    }
    return new BrokerFigures(
        nodeId,
        cluster(),
        requests,
        byTopic,
        allTopics,
        partitions,
        groups(),
        groupCounters.figures());
  }

  /** What this broker knows of its cluster. */
  public ClusterFigures cluster() {
    ReplicaFaults faults = member.partitions().faults();
    Map<TopicPartition, ReplicaFault> all = faults.all();
    Set<TopicPartition> offline = new HashSet<>(member.partitions().offline().get());
    all.forEach(
        (partition, fault) -> {
          if (fault.standing() != Standing.ONLINE) {
            offline.add(partition);
          }
        });
    List<ReplicaFault.Kind> kinds = all.values().stream().map(ReplicaFault::kind).toList();
    ReplicaFigures replicas =
        new ReplicaFigures(
            Collections.frequency(kinds, ReplicaFault.Kind.CORRUPT_LOG),
            Collections.frequency(kinds, ReplicaFault.Kind.DISK),
            faults.incidents());
    return ClusterCount.of(member.image().get(), nodeId, isController, offline.size(), replicas);
  }

  public NodeHealth health(BrokerConfig config) {
    return new NodeHealth(config, member);
  }

  /** Whether this broker coordinates any group; false while it loads them. */
  public boolean hasGroups() {
    return !groups().isEmpty();
  }

  private List<GroupCount> groups() {
    Shard home = member.home();
    CompletableFuture<List<GroupCount>> counted = new CompletableFuture<>();
    home.execute(
        () ->
            groups
                .askAll(home, coordinator -> coordinator.administration().count())
                .whenComplete(
                    (counts, failure) ->
                        counted.complete(failure == null ? inOneList(counts) : List.of())));
    return counted.join();
  }

  private static List<GroupCount> inOneList(List<Map<GroupKind, Long>> counts) {
    return counts.stream()
        .flatMap(count -> count.entrySet().stream())
        .map(
            entry ->
                new GroupCount(
                    entry.getKey().type().wireName(), entry.getKey().state(), entry.getValue()))
        .toList();
  }

  /** What clients wrote and read; as {@link #figures}, but without looking at partitions. */
  public BrokerTraffic traffic() {
    Map<String, Traffic> byTopic = new HashMap<>();
    Traffic allTopics = Traffic.NONE;
    List<BrokerTraffic> parts =
        member
            .partitions()
            .askAll(
                member.home(), owner -> CompletableFuture.completedStage(trafficOf(owner.shard())))
            .toCompletableFuture()
            .join();
    for (BrokerTraffic part : parts) {
      part.topics().forEach((topic, traffic) -> byTopic.merge(topic, traffic, Traffic::plus));
      allTopics = allTopics.plus(part.allTopics());
    }
    return new BrokerTraffic(byTopic, allTopics);
  }

  private BrokerTraffic trafficOf(Shard shard) {
    return new BrokerTraffic(of(shard).topics(), of(shard).allTopics());
  }

  /** What one shard has counted, and the partitions it has. */
  private record Part(
      Map<String, RequestFigures> requests,
      Map<String, Traffic> topics,
      Traffic allTopics,
      List<PartitionFigures> partitions) {}

  private Part partOf(ShardPartitions owner, ClusterImage image, Set<String> topics) {
    ShardMetrics metrics = of(owner.shard());
    metrics.keepOnly(topics);
    return new Part(
        metrics.requests(),
        metrics.topics(),
        metrics.allTopics(),
        owner.leaders().stream().map(leader -> figuresOf(image, leader.log())).toList());
  }

  private static PartitionFigures figuresOf(ClusterImage image, PartitionLog log) {
    TopicImage topic = image.topics().find(log.topicPartition().topic());
    PartitionImage partition =
        topic == null ? null : topic.partition(log.topicPartition().partition());
    return new PartitionFigures(
        log.topicPartition().topic(),
        log.topicPartition().partition(),
        log.logStartOffset(),
        log.logEndOffset(),
        log.sizeBytes(),
        partition == null ? 0 : partition.replicas().size(),
        partition == null ? 0 : partition.isr().size());
  }
}
