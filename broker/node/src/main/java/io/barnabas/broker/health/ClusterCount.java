package io.barnabas.broker.health;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.observability.status.ClusterFigures;
import io.barnabas.observability.status.ReplicaFigures;
import java.util.List;
import java.util.Set;

/** Counts the partitions of a cluster as one of its brokers sees them. */
final class ClusterCount {
  private final int nodeId;
  private final List<Integer> fenced;
  private final Set<Integer> unreachable;
  private int partitions;
  private int hosted;
  private int led;
  private int withoutLeader;
  private int underReplicated;

  private ClusterCount(int nodeId, List<Integer> fenced, Set<Integer> unreachable) {
    this.unreachable = unreachable;
    this.nodeId = nodeId;
    this.fenced = fenced;
  }

  /**
   * Counts what the image has.
   *
   * @param isController whether the active controller of the cluster is in this process
   * @param offline partitions of this broker whose logs can't be had
   * @param unreachable brokers that count as fenced although the image does not say so
   */
  static ClusterFigures of(
      ClusterImage image,
      int nodeId,
      boolean isController,
      int offline,
      ReplicaFigures replicas,
      Set<Integer> unreachable) {
    List<Integer> fenced =
        image.brokers().values().stream()
            .filter(broker -> broker.isFenced() || unreachable.contains(broker.id()))
            .map(BrokerRegistration::id)
            .toList();
    ClusterCount count = new ClusterCount(nodeId, fenced, unreachable);
    for (TopicImage topic : image.topics().all()) {
      topic.partitions().forEach(count::add);
    }
    return new ClusterFigures(
        image.clusterId(),
        isController,
        image.brokers().size() - fenced.size(),
        fenced,
        image.topics().size(),
        count.partitions,
        count.led,
        count.hosted,
        offline,
        count.withoutLeader,
        count.underReplicated,
        replicas);
  }

  private void add(PartitionImage partition) {
    partitions++;
    if (partition.replicas().contains(nodeId)) {
      hosted++;
    }
    // The only replica of a partition stays its leader while its broker is away.
    if (partition.leader() == PartitionImage.NO_LEADER || fenced.contains(partition.leader())) {
      withoutLeader++;
    }
    if (partition.leader() == nodeId) {
      led++;
      if (inSync(partition, unreachable) < partition.replicaSet().replicationFactor()) {
        underReplicated++;
      }
    }
  }

  static int inSync(PartitionImage partition, Set<Integer> unreachable) {
    return unreachable.isEmpty()
        ? partition.isr().size()
        : (int) partition.isr().stream().filter(id -> !unreachable.contains(id)).count();
  }
}
