package io.barnabas.metadata.mirror;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import java.util.Map;

/**
 * The topic setting that a cutover uses to block producers and record deletion on the source
 * cluster.
 */
public final class TopicLock {
  /** This setting has no broker default, so only the topic's own configs need checking. */
  public static final String SETTING = "read.only";

  private TopicLock() {}

  public static boolean isOn(ClusterImage image, String topic) {
    return isOn(image.configs(ConfigResource.ofTopic(topic)));
  }

  public static boolean isOn(Map<String, String> topicConfigs) {
    return Boolean.parseBoolean(topicConfigs.getOrDefault(SETTING, "").strip());
  }
}
