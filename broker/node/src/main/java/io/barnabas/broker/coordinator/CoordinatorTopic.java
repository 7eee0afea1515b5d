package io.barnabas.broker.coordinator;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.config.CoordinatorConfig;
import io.barnabas.config.ShareConfig;
import io.barnabas.config.TransactionTerms;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The topic in which coordinators of one kind keep their state. It is made when a client looks for
 * such a coordinator for the first time.
 *
 * @param plannedPartitions when it is made; whoever is coordinated belongs to one of them
 * @param plannedReplicas when it is made, where there are as many brokers
 * @param minInSync how many of the replicas must have what is decided, where there are as many; 0
 *     leaves it to the broker
 */
public record CoordinatorTopic(
    String name,
    int plannedPartitions,
    short plannedReplicas,
    int minInSync,
    String compression,
    int segmentBytes) {

  /** The topic of groups. */
  public static CoordinatorTopic ofGroups(CoordinatorConfig config) {
    return new CoordinatorTopic(
        InternalTopics.OFFSETS,
        config.offsetsTopicNumPartitions(),
        config.offsetsTopicReplicationFactor(),
        0,
        "producer",
        config.offsetsTopicSegmentBytes());
  }

  /** The topic of transactions. */
  public static CoordinatorTopic ofTransactions(TransactionTerms config) {
    return new CoordinatorTopic(
        InternalTopics.TRANSACTIONS,
        config.topicNumPartitions(),
        config.topicReplicationFactor(),
        config.topicMinInSync(),
        "uncompressed",
        config.topicSegmentBytes());
  }

  /** The topic of share partitions' state. */
  public static CoordinatorTopic ofShareState(ShareConfig config) {
    return new CoordinatorTopic(
        InternalTopics.SHARE_STATE,
        config.topicNumPartitions(),
        config.topicReplicationFactor(),
        config.topicMinInSync(),
        "producer",
        config.topicSegmentBytes());
  }

  /**
   * What to ask the controller for.
   *
   * @param image tells how many brokers there are, beyond which there can be no replicas
   */
  public CreatableTopic creatable(ClusterImage image) {
    Set<Integer> draining = Drains.of(image).brokers();
    long working =
        image.brokers().values().stream()
            .filter(it -> !it.isFenced() && !it.isCordoned() && !draining.contains(it.id()))
            .count();
    int replicas = Math.clamp(working, 1, plannedReplicas);
    List<CreatableTopicConfig> configs = new ArrayList<>();
    if (name.equals(InternalTopics.SHARE_STATE)) {
      // Each update counts, so it can't be compacted; its coordinators prune it.
      configs.add(config("cleanup.policy", "delete"));
      configs.add(config("retention.ms", "-1"));
      configs.add(config("retention.bytes", "-1"));
    } else {
      configs.add(config("cleanup.policy", "compact"));
    }
    configs.add(config("compression.type", compression));
    configs.add(config("segment.bytes", Integer.toString(segmentBytes)));
    if (minInSync > 0) {
      configs.add(config("min.insync.replicas", Integer.toString(Math.min(minInSync, replicas))));
    }
    return new CreatableTopic()
        .name(name)
        .numPartitions(plannedPartitions)
        .replicationFactor((short) replicas)
        .configs(configs);
  }

  private static CreatableTopicConfig config(String name, String value) {
    return new CreatableTopicConfig().name(name).value(value);
  }

  /**
   * By how much failovers may multiply the state on a broker, taking the partitions that it follows
   * to be like those that it leads. A few led ones say little, hence the ceiling.
   */
  public double failoverFactor(ClusterImage image, int nodeId, int ledPartitions) {
    TopicImage topic = image.topics().find(name);
    int hosted = 0;
    int replicationFactor = 1;
    for (PartitionImage partition :
        topic == null ? List.<PartitionImage>of() : topic.partitions()) {
      if (partition.replicas().contains(nodeId)) {
        hosted++;
        replicationFactor = Math.max(replicationFactor, partition.replicas().size());
      }
    }
    return Math.clamp((double) hosted / Math.max(1, ledPartitions), 1, replicationFactor);
  }

  /** The partition that a group or transactional id belongs to, as Kafka places it. */
  public int partitionOf(String id, ClusterImage image) {
    TopicImage topic = image.topics().find(name);
    int count = topic == null ? plannedPartitions : topic.partitions().size();
    int hash = id.hashCode();
    return (hash == Integer.MIN_VALUE ? 0 : Math.abs(hash)) % count;
  }
}
