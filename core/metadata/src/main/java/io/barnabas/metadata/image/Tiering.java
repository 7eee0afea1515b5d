package io.barnabas.metadata.image;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Distinguishes topics tiered by Barnabas from topics tiered by Apache Kafka, which uses another
 * format.
 */
public record Tiering(ClusterImage image) {
  /**
   * Registered by brokers that support tiering, and by controllers that can reject brokers without
   * it.
   */
  public static final FeatureRange FEATURE =
      new FeatureRange("barnabas.tiered.storage", (short) 0, (short) 1);

  private static final String KAFKAS_SEGMENT_LIST = "__remote_log_metadata";

  public static boolean isEnabled(Map<String, String> topicConfigs) {
    return Boolean.parseBoolean(topicConfigs.getOrDefault("remote.storage.enable", "").trim());
  }

  /** Returns the topics tiered by either Barnabas or Kafka. */
  public Stream<TopicImage> topics() {
    return image.topics().all().stream()
        .filter(it -> isEnabled(image.configs(ConfigResource.ofTopic(it.name()))));
  }

  /**
   * Whether Barnabas tiers the topic. Until the bucket is claimed, only broker registrations show
   * this; with ZooKeeper, Kafka's brokers have no registration.
   */
  public boolean isOwn(TopicImage tiered) {
    return (!BucketClaim.of(image).ownerId().isEmpty()
            && image.topics().find(KAFKAS_SEGMENT_LIST) == null)
        || (unableBrokers().isEmpty()
            && tiered.partitions().stream()
                .flatMap(it -> it.replicas().stream())
                .anyMatch(image.brokers()::containsKey));
  }

  /**
   * Returns the brokers without tiering support, including those that are down, since they must be
   * able to rejoin.
   */
  public List<Integer> unableBrokers() {
    return image.brokers().values().stream()
        .filter(it -> !it.features().contains(FEATURE))
        .map(BrokerRegistration::id)
        .sorted()
        .toList();
  }
}
