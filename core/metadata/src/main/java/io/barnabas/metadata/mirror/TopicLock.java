package io.barnabas.metadata.mirror;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import java.util.Map;

/** The topic setting by which a cutover keeps producers away from its source. */
public final class TopicLock {
  /** It has no broker synonym, so a topic's own configs tell its value. */
  public static final String SETTING = "read.only";

  private TopicLock() {}

  public static boolean isOn(ClusterImage image, String topic) {
    return isOn(image.configs(ConfigResource.ofTopic(topic)));
  }

  public static boolean isOn(Map<String, String> topicConfigs) {
    return Boolean.parseBoolean(topicConfigs.getOrDefault(SETTING, "").strip());
  }
}
