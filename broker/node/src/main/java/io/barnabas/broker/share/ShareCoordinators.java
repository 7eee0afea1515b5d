package io.barnabas.broker.share;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.coordinator.CoordinatorTopic;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.coordinator.PartitionCoordinatorLog;
import io.barnabas.broker.coordinator.ShardCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.partition.Partitions;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ShareConfig;
import io.barnabas.coordinator.runtime.CoordinatorMetrics;
import io.barnabas.coordinator.runtime.CoordinatorRuntime;
import io.barnabas.coordinator.runtime.StateBudget;
import io.barnabas.coordinator.share.state.ShareCoordinator;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.StateMemory;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.CompressionType;
import io.barnabas.replication.PartitionLeader;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a share coordinator for each partition of {@code __share_group_state} that this broker
 * leads.
 */
record ShareCoordinators(BrokerConfig config, Supplier<ClusterImage> image, StateBudget budget) {
  private static final Logger log = LoggerFactory.getLogger(ShareCoordinators.class);

  static HostedCoordinators<ShareCoordinator> start(
      BrokerConfig config, Supplier<ClusterImage> image, Partitions partitions) {
    CoordinatorTopic topic = CoordinatorTopic.ofShareState(config.shares());
    Shard home = partitions.shards().getFirst();
    StateBudget budget =
        new StateBudget(
            "share group state",
            home.stateMemory().of(StateMemory.Kind.SHARE_STATE),
            home.budget().of(ResourceBudget.Share.SHARE_GROUPS),
            led -> topic.failoverFactor(image.get(), config.nodeId(), led));
    ShareCoordinators all = new ShareCoordinators(config, image, budget);
    return new HostedCoordinators<>(
        topic,
        image,
        partitions,
        partitions.shards().stream()
            .map(
                shard ->
                    new ShardCoordinators<>(
                        shard, topic.name(), leader -> all.runtime(shard, leader)))
            .toList());
  }

  private CoordinatorRuntime<ShareCoordinator> runtime(Shard shard, PartitionLeader leader) {
    ShareConfig shares = config.shares();
    var terms =
        new ShareCoordinator.Config(
            shares.updatesPerSnapshot(), shares.coldSnapshotIntervalMs(), shares.pruneIntervalMs());
    return new CoordinatorRuntime<>(
        shard,
        new PartitionCoordinatorLog(
            leader,
            CompressionType.ofId(shares.topicCompressionCodec()),
            shares.writeTimeoutMs(),
            config.cluster()),
        ShareCoordinator.RECORD_TYPES,
        context ->
            new ShareCoordinator(context, terms, new Host(image, leader, shares.writeTimeoutMs())),
        CoordinatorMetrics.NONE,
        budget);
  }

  private record Host(Supplier<ClusterImage> image, PartitionLeader leader, int timeoutMs)
      implements ShareCoordinator.Host {
    @Override
    public int partitionCount(Uuid topicId) {
      TopicImage topic = image.get().topics().find(topicId);
      return topic == null ? 0 : topic.partitions().size();
    }

    @Override
    public boolean isMirror(Uuid topicId) {
      ClusterImage current = image.get();
      TopicImage topic = current.topics().find(topicId);
      return topic != null && MirrorTopic.isReadOnly(current, topic.name());
    }

    @Override
    public void prune(long offset) {
      if (offset > leader.log().logStartOffset()) {
        Stages.watch(
            leader
                .deleteRecordsBefore(offset, timeoutMs)
                .exceptionally(
                    recovery(
                        failure -> {
                          log.warn(
                              "Pruning {} before offset {} failed: {}",
                              leader.log().topicPartition(),
                              offset,
                              Failure.of(failure).message());
                          return offset;
                        })));
      }
    }
  }
}
