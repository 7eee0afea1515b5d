package io.barnabas.broker.group;

import io.barnabas.broker.coordinator.CoordinatorTopic;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.coordinator.PartitionCoordinatorLog;
import io.barnabas.broker.coordinator.ShardCoordinators;
import io.barnabas.broker.member.ClusterMember;
import io.barnabas.broker.metrics.GroupCounters;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClusterConfig;
import io.barnabas.config.CoordinatorConfig;
import io.barnabas.coordinator.group.GroupRecordTypes;
import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.assembly.GroupConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.offset.OffsetConfig;
import io.barnabas.coordinator.runtime.CoordinatorRuntime;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.TopicDelta;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.record.CompressionType;
import io.barnabas.replication.PartitionLeader;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Has this broker coordinate groups, which go by the cluster's topics and configs. */
public final class HostedGroups {
  private final CoordinatorConfig config;
  private final ConsumerSettings consumer;
  private final GroupConfig settings;
  private final Supplier<TopicCatalog> topics;
  private final GroupCounters counters;
  private final GroupProtocols protocols;
  private final Function<Shard, ShareStateAdmin> shareStates;
  private final ClusterConfig cluster;
  private final CoordinatorTopic topic;
  private final StateBudget budget;
  private final LogStarts logStarts;
  private final AddedPartitions added;

  private HostedGroups(
      BrokerConfig config,
      ClusterMember member,
      GroupCounters counters,
      Function<Shard, ShareStateAdmin> shareStates,
      EndOffsets leaders) {
    this.config = config.coordinator();
    this.shareStates = shareStates;
    this.consumer = new ConsumerSettings(config, member.image());
    consumer.onBrokerConfigs(member.image().get());
    this.topics = () -> new ImageTopics(member.image().get());
    this.counters = counters;
    this.protocols = new GroupProtocols(this.config, consumer);
    this.topic = CoordinatorTopic.ofGroups(this.config);
    this.budget =
        new StateBudget(
            "groups, members and offsets",
            member.home().stateMemory().of(StateMemory.Kind.GROUPS),
            member.home().budget().of(ResourceBudget.Share.GROUPS),
            led -> topic.failoverFactor(member.image().get(), config.nodeId(), led));
    this.cluster = config.cluster();
    this.added = new AddedPartitions(member.home().clock());
    this.logStarts = new LogStarts(member.home(), leaders, budget);
    this.settings =
        GroupSettings.of(
            this.config,
            consumer,
            config.sets("offsets.retention.minutes") ? OffsetConfig.Reprieve.NONE : logStarts);
  }

  /**
   * Begins to coordinate the groups of the partitions that the member leads and will lead.
   *
   * @param shareStates gives each shard its way to the share coordinators
   */
  public static HostedCoordinators<GroupCoordinator> start(
      BrokerConfig config,
      List<? extends Shard> shards,
      ClusterMember member,
      GroupCounters counters,
      Function<Shard, ShareStateAdmin> shareStates,
      EndOffsets leaders) {
    HostedGroups groups = new HostedGroups(config, member, counters, shareStates, leaders);
    CoordinatorTopic topic = groups.topic;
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
    member
        .controller()
        .addListener((before, after, delta) -> groups.onImage(hosted, before, after, delta));
    groups.budget.onPressure(() -> hosted.tellAll(GroupCoordinator::expireOffsetsSoon));
    return hosted;
  }

  private CoordinatorRuntime<GroupCoordinator> runtime(Shard shard, PartitionLeader leader) {
    CoordinatorRuntime<GroupCoordinator> runtime =
        new CoordinatorRuntime<>(
            shard,
            new PartitionCoordinatorLog(
                leader,
                CompressionType.ofId(config.offsetsTopicCompressionCodec()),
                config.offsetsCommitTimeoutMs(),
                cluster),
            new GroupRecordTypes(),
            context ->
                new GroupCoordinator(
                    context,
                    topics,
                    settings,
                    counters,
                    host -> protocols.on(host, shareStates.apply(shard))),
            counters,
            budget);
    added.recent().forEach(growth -> runtime.tell(it -> growth.applyTo(it, topics.get())));
    return runtime;
  }

  private void onImage(
      HostedCoordinators<GroupCoordinator> hosted,
      ClusterImage before,
      ClusterImage after,
      ImageDelta delta) {
    if (delta.configs().changed().stream()
        .anyMatch(it -> it.type() == ConfigResource.Type.BROKER)) {
      consumer.onBrokerConfigs(after);
    }
    for (TopicImage topic : delta.topics().deleted()) {
      logStarts.onTopicDeleted(topic.id());
      hosted.tellAll(coordinator -> coordinator.onTopicDeleted(topic.name(), topic.id()));
    }
    for (TopicDelta changed : delta.topics().changed()) {
      TopicImage was = before.topics().find(changed.id());
      if (was != null && changed.changedPartitions().contains(was.partitions().size())) {
        var growth = added.add(changed.id(), was.partitions().size());
        hosted.tellAll(it -> growth.applyTo(it, new ImageTopics(after)));
      }
    }
  }
}
