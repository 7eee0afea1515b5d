package io.barnabas.broker.storage;

import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.ReplicaSet;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.primitive.Uuid;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Says which partitions the cluster gives to a node.
 *
 * @param image the cluster as it is now: by an old one, logs would be deleted that are needed
 */
public record GivenPartitions(ClusterImage image, int nodeId) {
  /** The id of the topic that a partition is of; empty where the cluster has no such partition. */
  Optional<Uuid> topicId(TopicPartition partition) {
    TopicImage topic = image.topics().find(partition.topic());
    return topic == null || topic.partition(partition.partition()) == null
        ? Optional.empty()
        : Optional.of(topic.id());
  }

  /** Whether the node has a replica. */
  boolean contains(TopicPartition partition) {
    PartitionImage found = image.topics().findPartition(partition.topic(), partition.partition());
    return found != null && found.replicas().contains(nodeId);
  }

  Stream<TopicPartition> all() {
    return image.topics().all().stream()
        .flatMap(
            topic ->
                IntStream.range(0, topic.partitions().size())
                    .mapToObj(it -> new TopicPartition(topic.name(), it)))
        .filter(this::contains);
  }

  /** Whether each of the node's replicas has a folder. */
  public boolean areAllIn(LogDirs logDirs) {
    return all().allMatch(logDirs::has);
  }

  boolean hasOneReplica(TopicPartition partition) {
    PartitionImage found = image.topics().findPartition(partition.topic(), partition.partition());
    return found != null && found.replicas().size() == 1;
  }

  /** Whether a replica may have been assigned while the node was down. */
  boolean mayBeNew(TopicPartition partition) {
    PartitionImage found = image.topics().findPartition(partition.topic(), partition.partition());
    BrokerRegistration lastRun = image.brokers().get(nodeId);
    return image.brokers().size() > 1
        && found != null
        && lastRun != null
        && !lastRun.lacksDirectory(found.replicaSet().directoryOf(nodeId));
  }

  /**
   * Whether another broker leads a partition from a working disk, and this one can't be elected.
   */
  boolean isSafeElsewhere(TopicPartition partition) {
    PartitionImage found = image.topics().findPartition(partition.topic(), partition.partition());
    return found != null && !found.isr().contains(nodeId) && isOnDisk(found, found.leader());
  }

  /** Whether all other replicas are on their disks: any of them may have the longest log. */
  boolean isMissingOnlyHere(TopicPartition partition) {
    PartitionImage found = image.topics().findPartition(partition.topic(), partition.partition());
    return found != null
        && found.replicas().size() > 1
        && found.replicas().stream()
            .filter(it -> !found.replicaSet().in(ReplicaSet.SUSPENDED_DIRECTORY).contains(it))
            .allMatch(it -> it == nodeId || isOnDisk(found, it));
  }

  private boolean isOnDisk(PartitionImage partition, int replica) {
    BrokerRegistration broker = image.brokers().get(replica);
    return broker != null
        && broker.isInService()
        && !broker.lacksDirectory(partition.replicaSet().directoryOf(replica));
  }

  /** Whether a log is that of a replica that the node has. */
  public boolean has(LogIdentity log) {
    return contains(log.topicPartition())
        && topicId(log.topicPartition()).equals(Optional.of(log.topicId()));
  }
}
