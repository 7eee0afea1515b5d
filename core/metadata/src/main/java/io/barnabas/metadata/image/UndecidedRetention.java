package io.barnabas.metadata.image;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.TopicConfig;
import io.barnabas.protocol.Message;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Marks a topic that got unlimited retention in a takeover, until the operator chooses its
 * retention. Stored in the topic's {@link ClusterState}.
 */
public final class UndecidedRetention {
  private static final String KEY = ClusterState.PREFIX + "retention.undecided";
  private static final String RETENTION = "retention.ms";
  private static final String UNLIMITED = "-1";

  private UndecidedRetention() {}

  /** Whether a topic's records expire after seven days, and the topic has not chosen that. */
  public static boolean isDefault(BrokerConfig config, ClusterImage image, String topic) {
    if (CoordinatorTopics.contains(topic)) {
      return false;
    }
    TopicConfig effective = EffectiveConfig.ofTopic(config, image, topic);
    return effective.isDeleted()
        && effective.retentionMs() == Duration.ofDays(7).toMillis()
        && !image.configs(ConfigResource.ofTopic(topic)).containsKey(RETENTION);
  }

  /** Returns the records that set unlimited retention and add the mark. */
  public static List<Message> begin(String topic) {
    ConfigResource resource = ConfigResource.ofTopic(topic);
    return List.of(resource.record(RETENTION, UNLIMITED), resource.record(KEY, "1"));
  }

  /**
   * Returns the record that removes the mark if a config change sets the retention, even to the
   * same value.
   *
   * @param wanted the resource's complete configs after the change
   */
  public static Optional<Message> end(
      ClusterImage image, ConfigResource resource, List<String> named, Map<String, String> wanted) {
    boolean decides =
        named.contains(RETENTION)
            || named.contains("retention.bytes")
            || !wanted.containsKey(RETENTION);
    return decides && image.state(resource).containsKey(KEY)
        ? Optional.of(resource.record(KEY, null))
        : Optional.empty();
  }

  /** Returns a warning for the operator while any topic is marked. */
  public static Optional<String> warning(ClusterImage image) {
    long topics =
        image.topics().all().stream()
            .map(topic -> ConfigResource.ofTopic(topic.name()))
            .filter(it -> image.state(it).containsKey(KEY))
            // Kafka or an earlier release may have changed the retention without removing the mark.
            .filter(it -> UNLIMITED.equals(image.configs(it).get(RETENTION)))
            .count();
    return topics == 0
        ? Optional.empty()
        : Optional.of(
            ("%s all records, because the takeover from Kafka did not know the retention and set"
                    + " retention.ms=-1. The disk may fill. Set or delete retention.ms with"
                    + " kafka-configs.sh; setting -1 again confirms it.")
                .formatted(topics == 1 ? "1 topic keeps" : topics + " topics keep"));
  }
}
