package io.barnabas.schedule;

import io.barnabas.config.TopicConfig;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.mirror.TopicLock;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A target topic's state in one metadata image. Used to skip deliveries that would certainly fail,
 * because their open transactions would block consumers of the target's healthy partitions.
 */
record Target(ClusterImage image, String name, TopicConfig config, Outage outage) {
  /** The target's partitions that are offline or under min ISR, and its total partition count. */
  record Outage(Set<Integer> partitions, int partitionCount) {
    static final Outage NONE = new Outage(Set.of(), 0);
  }

  static Target of(ClusterImage image, String name, TopicConfig config) {
    TopicImage topic = image.topics().find(name);
    List<PartitionImage> all = topic == null ? List.of() : topic.partitions();
    Set<Integer> unwritable = new TreeSet<>();
    for (int index = 0; index < all.size(); index++) {
      PartitionImage partition = all.get(index);
      // A partition's only replica stays its leader in the image while the broker is fenced.
      BrokerRegistration leader = image.brokers().get(partition.leader());
      if (leader == null
          || leader.isFenced()
          || partition.isr().size()
              < config.minInSync().of(partition.replicaSet().replicationFactor())) {
        unwritable.add(index);
      }
    }
    return new Target(image, name, config, new Outage(unwritable, all.size()));
  }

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
        "the schedule topic has read.only=true. After a cutover the new cluster delivers these records, so delete the topic here. Otherwise remove that config");
    require(
        !Boolean.parseBoolean(
            image
                .configs(ConfigResource.ofTopic(route.source().topic()))
                .getOrDefault(ScheduleSettings.PAUSED, "")
                .strip()),
        "the schedule topic has schedule.paused=true. Remove that config to resume");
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

  static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw blocked(otherwise);
    }
  }

  private static RefusedException blocked(String why) {
    return new RefusedException(ErrorCode.POLICY_VIOLATION, why);
  }
}
