package io.barnabas.metadata.image;

import io.barnabas.protocol.metadata.ConfigRecord;

/**
 * Marks a topic that was created without a replication factor while the cluster had fewer than
 * three brokers. Such a topic gains replicas as brokers join. Stored in the topic's {@link
 * ClusterState}, but never shown to Kafka, which may refuse to alter a topic with an unknown
 * config.
 */
public final class DefaultReplication {
  public static final String KEY = ClusterState.PREFIX + "grows";

  private DefaultReplication() {}

  public static boolean isMarked(ClusterImage image, String topic) {
    return image.state(ConfigResource.ofTopic(topic)).containsKey(KEY);
  }

  public static ConfigRecord mark(String topic) {
    return ConfigResource.ofTopic(topic).record(KEY, "1");
  }

  public static ConfigRecord unmark(String topic) {
    return ConfigResource.ofTopic(topic).record(KEY, null);
  }
}
