package io.barnabas.metadata.controller;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The replicas of a new topic: those the user chose, or as many as the user asked for. */
record TopicAssignment(BrokerConfig broker, ReplicaPlacer placer) {
  private static final int DEFAULT = -1;

  /**
   * The brokers of each partition, the preferred leader first.
   *
   * @throws RefusedException where what was asked for can't be
   */
  List<List<Integer>> of(ClusterImage image, CreatableTopic topic) {
    if (!topic.assignments().isEmpty()) {
      return manualAssignment(image, topic);
    }
    int partitions =
        topic.numPartitions() == DEFAULT ? defaultPartitions(image, topic) : topic.numPartitions();
    if (partitions <= 0) {
      throw new RefusedException(
          ErrorCode.INVALID_PARTITIONS,
          "Number of partitions was set to an invalid non-positive value.");
    }
    int factor =
        topic.replicationFactor() == DEFAULT
            ? broker.defaultReplicationFactor(Drains.of(image).usableBrokers(image))
            : topic.replicationFactor();
    if (factor <= 0) {
      throw new RefusedException(
          ErrorCode.INVALID_REPLICATION_FACTOR,
          "Replication factor was set to an invalid non-positive value.");
    }
    return placer.place(image, partitions, factor);
  }

  /** Whether nobody has chosen the replication factor, and the brokers were too few for it. */
  boolean isToGrow(CreatableTopic topic, int factor) {
    return topic.assignments().isEmpty()
        && topic.replicationFactor() == DEFAULT
        && factor < broker.defaultReplicationFactor(BrokerConfig.FULL_REPLICATION_FACTOR);
  }

  /**
   * With its target's count, a schedule topic's records keep the partition that any client gives
   * them.
   */
  private int defaultPartitions(ClusterImage image, CreatableTopic topic) {
    return topic.configs().stream()
        .filter(it -> it.name().equals(ScheduleSettings.TARGET))
        .findFirst()
        .map(it -> image.topics().find(Objects.toString(it.value(), "").strip()))
        .map(it -> it.partitions().size())
        .orElseGet(broker::numPartitions);
  }

  private static List<List<Integer>> manualAssignment(ClusterImage image, CreatableTopic topic) {
    if (topic.numPartitions() != DEFAULT || topic.replicationFactor() != DEFAULT) {
      throw RefusedException.invalidRequest(
          "A manual partition assignment was specified, but the number of partitions and the"
              + " replication factor were not both set to -1.");
    }
    List<CreatableReplicaAssignment> ordered = new ArrayList<>(topic.assignments());
    ordered.sort(Comparator.comparingInt(CreatableReplicaAssignment::partitionIndex));
    int factor = ordered.getFirst().brokerIds().size();
    List<List<Integer>> assignment = new ArrayList<>();
    for (CreatableReplicaAssignment partition : ordered) {
      if (partition.partitionIndex() != assignment.size()) {
        throw ReplicaPlacer.invalid("partitions should be a consecutive 0-based integer sequence.");
      }
      ReplicaPlacer.checkManual(image, partition.brokerIds(), factor);
      assignment.add(partition.brokerIds());
    }
    return assignment;
  }
}
