package io.barnabas.metadata.mirror;

import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.TopicConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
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

  /** Refuses a config change that would delete records of a topic that stays locked. */
  public static void checkChange(
      Map<String, String> before, Map<String, String> wanted, BrokerConfig broker) {
    if (!isOn(before) || !isOn(wanted)) {
      return;
    }
    TopicConfig old = TopicConfig.resolve(broker.layers(), before);
    TopicConfig next = TopicConfig.resolve(broker.layers(), wanted);
    if (limit(next, next.retentionMs()) < limit(old, old.retentionMs())
        || limit(next, next.retentionBytes()) < limit(old, old.retentionBytes())
        || compactsMore(next, old)
        || (Tiering.isEnabled(before) && !Tiering.isEnabled(wanted))) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "This change would delete records of a topic with read.only=true. Delete that config first.");
    }
  }

  private static boolean compactsMore(TopicConfig next, TopicConfig old) {
    return next.isCompacted()
        && (!old.isCompacted()
            || next.deleteRetentionMs() < old.deleteRetentionMs()
            || next.minCompactionLagMs() < old.minCompactionLagMs());
  }

  private static long limit(TopicConfig config, long retention) {
    return config.isDeleted() && retention >= 0 ? retention : Long.MAX_VALUE;
  }
}
