package io.barnabas.broker.takeover;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.metadata.image.TopicImage;
import java.util.stream.Stream;

/** Keeps a broker from serving a topic whose remote part it can't read. */
public final class TieredTopics {
  private TieredTopics() {}

  /**
   * Returns the image.
   *
   * @throws TakeoverRefusedException if this node has a replica of a topic that Apache Kafka tiers
   */
  public static ClusterImage requireNone(ClusterImage image, int nodeId) {
    Tiering tiering = new Tiering(image);
    refuse(
        tiering
            .topics()
            .filter(
                topic ->
                    !tiering.isOwn(topic)
                        && topic.partitions().stream()
                            .anyMatch(it -> it.replicas().contains(nodeId))),
        "by Apache Kafka, whose remote storage Barnabas can't read: start Apache Kafka here again, and move the topic to brokers that stay Kafka's");
    return image;
  }

  /** As {@link #requireNone}; a broker without a bucket also stays out of a cluster that tiers. */
  public static ClusterImage requireReadable(ClusterImage image, BrokerConfig config) {
    if (config.cluster().isBroker() && !config.canTier()) {
      Tiering tiering = new Tiering(image);
      refuse(
          tiering.topics().filter(tiering::isOwn),
          config.objectStore().isEmpty()
              ? "and this broker has no bucket: set remote.storage.url"
              : "and this broker has remote.log.storage.system.enable=false: remove that");
    }
    return requireNone(image, config.nodeId());
  }

  private static void refuse(Stream<TopicImage> topics, String cause) {
    topics
        .findFirst()
        .ifPresent(
            topic -> {
              throw new TakeoverRefusedException("Topic " + topic.name() + " is tiered " + cause);
            });
  }
}
