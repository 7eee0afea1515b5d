package io.barnabas.metadata.image;

import io.barnabas.environment.Internal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells the topics that this cluster tiers from those that Apache Kafka does, in another format.
 */
@Internal
public record Tiering(ClusterImage image) {
  /** Brokers that can tier register with it, and controllers that keep the others out. */
  public static final FeatureRange FEATURE =
      new FeatureRange("barnabas.tiered.storage", (short) 0, (short) 1);

  private static final String KAFKAS_SEGMENT_LIST = "__remote_log_metadata";

  public static boolean isEnabled(Map<String, String> topicConfigs) {
    return Boolean.parseBoolean(topicConfigs.getOrDefault("remote.storage.enable", "").trim());
  }

  /** Tiered by either. */
  public Stream<TopicImage> topics() {
    return image.topics().all().stream()
        .filter(it -> isEnabled(image.configs(ConfigResource.ofTopic(it.name()))));
  }

  /**
   * Before the bucket is claimed only registrations tell. With ZooKeeper, Kafka's brokers have
   * none.
   */
  public boolean isOwn(TopicImage tiered) {
    return (!BucketClaim.of(image).ownerId().isEmpty()
            && image.topics().find(KAFKAS_SEGMENT_LIST) == null)
        || (unableBrokers().isEmpty()
            && tiered.partitions().stream()
                .flatMap(it -> it.replicas().stream())
                .anyMatch(image.brokers()::containsKey));
  }

  /** Those that are down count too: they must be able to come back. */
  public List<Integer> unableBrokers() {
    return image.brokers().values().stream()
        .filter(it -> !it.features().contains(FEATURE))
        .map(BrokerRegistration::id)
        .sorted()
        .toList();
  }
}
