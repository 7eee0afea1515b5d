package io.barnabas.broker.group;

import io.barnabas.broker.cluster.ClusterMember;
import io.barnabas.broker.coordinator.CoordinatorTopic;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.coordinator.PartitionCoordinatorLog;
import io.barnabas.broker.coordinator.ShardCoordinators;
import io.barnabas.broker.metrics.GroupCounters;
import io.barnabas.coordinator.group.GroupCoordinator;
import io.barnabas.coordinator.group.GroupRecordTypes;
import io.barnabas.coordinator.runtime.CoordinatorRuntime;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.ClusterConfig;
import io.barnabas.metadata.config.CoordinatorConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.record.CompressionType;
import io.barnabas.replication.PartitionLeader;
import java.util.List;

/** Has this broker coordinate groups, which go by the cluster's topics and configs. */
public final class HostedGroups {
  private final CoordinatorConfig config;
  private final ConsumerSettings consumer;
  private final GroupSettings settings;
  private final GroupCounters counters;
  private final ClusterConfig cluster;
  private final StateBudget budget;

  private HostedGroups(BrokerConfig config, ClusterMember member, GroupCounters counters) {
    this.config = config.coordinator();
    this.consumer = new ConsumerSettings(config, member.image());
    consumer.onBrokerConfigs(member.image().get());
    this.settings = GroupSettings.of(this.config, consumer, member.image(), counters);
    this.counters = counters;
    this.budget =
        new StateBudget(
            "groups, members and offsets", member.home().budget().of(ResourceBudget.Share.GROUPS));
    this.cluster = config.cluster();
  }

  /** Begins to coordinate the groups of the partitions that the member leads and will lead. */
  public static HostedCoordinators<GroupCoordinator> start(
      BrokerConfig config,
      List<? extends Shard> shards,
      ClusterMember member,
      GroupCounters counters) {
    HostedGroups groups = new HostedGroups(config, member, counters);
    CoordinatorTopic topic = CoordinatorTopic.ofGroups(groups.config);
    HostedCoordinators<GroupCoordinator> hosted =
        new HostedCoordinators<>(
            topic,
            member.image(),
            member.partitions(),
            shards.stream()
                .map(
                    shard ->
                        new ShardCoordinators<>(
                            shard, topic.name(), leader -> groups.runtime(shard, leader)))
                .toList());
    member.controller().addListener((_, after, delta) -> groups.onImage(hosted, after, delta));
    return hosted;
  }

  private CoordinatorRuntime<GroupCoordinator> runtime(Shard shard, PartitionLeader leader) {
    return new CoordinatorRuntime<>(
        shard,
        new PartitionCoordinatorLog(
            leader,
            CompressionType.ofId(config.offsetsTopicCompressionCodec()),
            config.offsetsCommitTimeoutMs(),
            cluster),
        new GroupRecordTypes(),
        settings::coordinator,
        counters,
        budget);
  }

  private void onImage(
      HostedCoordinators<GroupCoordinator> hosted, ClusterImage after, ImageDelta delta) {
    if (delta.configs().changed().stream()
        .anyMatch(it -> it.type() == ConfigResource.Type.BROKER)) {
      consumer.onBrokerConfigs(after);
    }
    for (TopicImage topic : delta.topics().deleted()) {
      hosted.tellAll(coordinator -> coordinator.onTopicDeleted(topic.name(), topic.id()));
    }
  }
}
