package io.barnabas.broker.schedule;

import io.barnabas.metadata.config.TopicConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.metadata.topic.ScheduleSettings;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.Objects;
import java.util.Set;

/**
 * A target as one image shows it. A delivery that is bound to fail is not begun, because its open
 * transaction would hold up the readers of the target's healthy partitions.
 */
record Target(ClusterImage image, String name, TopicConfig config) {
  TopicImage requireOpen(Route route) {
    TopicImage topic = image.topics().find(name);
    if (topic == null) {
      throw blocked("the target does not exist. Create it");
    }
    require(
        ScheduleSettings.targetIn(image.configs(ConfigResource.ofTopic(name))).isEmpty(),
        "the target is a schedule topic itself");
    require(
        !TopicLock.isOn(image, route.source().topic()),
        "the schedule topic has read.only=true, which pauses it");
    require(!TopicLock.isOn(image, name), "the target has read.only=true");
    require(!MirrorTopic.isReadOnly(image, name), "the target is a mirror until its cutover");
    require(
        route.knowsPartitioner() || route.sourcePartitions() == topic.partitions().size(),
        "schedule.partitioner=custom needs as many partitions in the target as in the schedule topic");
    return topic;
  }

  int maxBatchBytes() {
    return Math.min(config.maxMessageBytes(), config.segmentBytes());
  }

  void requireWritable(Set<Integer> partitions) {
    for (int index : partitions) {
      PartitionImage partition = Objects.requireNonNull(image.topics().findPartition(name, index));
      if (partition.leader() == PartitionImage.NO_LEADER
          || partition.isr().size()
              < Math.min(config.minInsyncReplicas(), partition.replicas().size())) {
        throw blocked("partition " + index + " of the target is offline or under min ISR");
      }
    }
  }

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw blocked(otherwise);
    }
  }

  private static RefusedException blocked(String why) {
    return new RefusedException(ErrorCode.POLICY_VIOLATION, why);
  }
}
