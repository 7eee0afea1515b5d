package io.barnabas.metadata.controller;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.metadata.controller.node.ControllerRegistry;
import io.barnabas.metadata.image.BucketClaim;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import java.util.List;
import java.util.Map;

/** Ensures that a cluster with tiered topics has no brokers that can't read the bucket. */
final class TieringRules {

  private TieringRules() {}

  /**
   * The owner id can be set only once: brokers race to choose it, and changing it would lock the
   * cluster out of its bucket.
   */
  static void checkClaim(
      ConfigResource resource, Map<String, String> before, Map<String, String> wanted) {
    String id = before.get(BucketClaim.OWNER_ID);
    if (id != null && !id.equals(wanted.get(BucketClaim.OWNER_ID))) {
      throw new InvalidConfigException(
          BucketClaim.OWNER_ID
              + " can't be changed: it identifies this cluster as the bucket's owner");
    }
    BucketClaim claim = BucketClaim.of(before);
    long sequence = BucketClaim.of(wanted).sequence();
    if (sequence != claim.sequence() && sequence != claim.nextSequence()) {
      throw new InvalidConfigException(BucketClaim.SEQUENCE + " is set by the cluster");
    }
    if (!resource.equals(ConfigResource.ALL_BROKERS)
        && (wanted.containsKey(BucketClaim.OWNER_ID)
            || wanted.containsKey(BucketClaim.GENERATION)
            || wanted.containsKey(BucketClaim.SEQUENCE))) {
      throw new InvalidConfigException("remote.storage.owner.* can't be set for one broker");
    }
  }

  /**
   * Whether a cluster-wide config change only claims the bucket or renews the claim. Policy plugins
   * don't know these settings.
   */
  static boolean isUpkeep(ClusterImage image, List<String> named, Map<String, String> wanted) {
    boolean isStep =
        named.equals(List.of(BucketClaim.OWNER_ID))
            || (named.equals(List.of(BucketClaim.GENERATION))
                && "1".equals(wanted.get(BucketClaim.GENERATION)));
    return (named.equals(List.of(BucketClaim.SEQUENCE))
            || (isStep && BucketClaim.of(image).generation() <= 1))
        && wanted
            .keySet()
            .containsAll(ClusterState.withConfigs(image, ConfigResource.ALL_BROKERS).keySet());
  }

  /**
   * Checks tiering support through node registrations, because a dedicated controller has no bucket
   * configured.
   */
  static void checkTopic(
      ClusterImage image, BrokerConfig controller, String topic, Map<String, String> wanted) {
    if (!Tiering.isEnabled(wanted)
        || Tiering.isEnabled(image.configs(ConfigResource.ofTopic(topic)))) {
      return;
    }
    if (CoordinatorTopics.contains(topic)) {
      throw new InvalidConfigException("The internal topic " + topic + " can't be tiered");
    }
    List<Integer> brokers = new Tiering(image).unableBrokers();
    if (!brokers.isEmpty()) {
      throw new InvalidConfigException(
          "Tiered storage is off on the brokers "
              + brokers
              + ". Set remote.storage.url on each, remove any remote.log.storage.system.enable=false, and restart them. They must run Barnabas. Unregister brokers that have been removed permanently");
    }
    List<Integer> controllers = ControllerRegistry.lacking(Tiering.FEATURE, image, controller);
    if (!controllers.isEmpty()) {
      throw new InvalidConfigException(
          "The controllers "
              + controllers
              + " run Apache Kafka: replace them, or call UnregisterController for those that are gone");
    }
  }

  static boolean admits(ClusterImage image, BrokerRegistrationRequest broker) {
    Tiering tiering = new Tiering(image);
    return broker.features().stream().anyMatch(it -> isTiering(it.name()))
        || tiering.topics().noneMatch(tiering::isOwn);
  }

  private static boolean isTiering(String feature) {
    return feature.equals(Tiering.FEATURE.name());
  }
}
