package io.barnabas.broker.takeover;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.TopicImage;

/** Keeps a broker from serving a topic that Apache Kafka has moved to remote storage in part. */
public final class TieredTopics {
  private TieredTopics() {}

  /**
   * Returns the image.
   *
   * @throws TakeoverRefusedException if this node has a replica of such a topic
   */
  public static ClusterImage requireNone(ClusterImage image, int nodeId) {

    for (TopicImage topic : image.topics().all()) {
      String tiered =
          image.configs(ConfigResource.ofTopic(topic.name())).get("remote.storage.enable");
      if (Boolean.parseBoolean(tiered)
          && topic.partitions().stream().anyMatch(it -> it.replicas().contains(nodeId))) {
        throw new TakeoverRefusedException(
            "Topic %s is tiered, and this release can't read remote storage: start Apache Kafka here again, and move the topic to brokers that stay Kafka's"
                .formatted(topic.name()));
      }
    }
    return image;
  }
}
