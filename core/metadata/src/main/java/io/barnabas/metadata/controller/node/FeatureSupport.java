package io.barnabas.metadata.controller.node;

import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Ensures that a setting is not used in a cluster with nodes that would ignore it. */
public record FeatureSupport(FeatureRange feature, ClusterImage image) {
  /** Why the feature can't be used yet; empty if all registered nodes have it. */
  public Optional<String> obstacle(String what, BrokerConfig controller) {
    List<Integer> nodes =
        Stream.concat(
                lackingBrokers(), ControllerRegistry.lacking(feature, image, controller).stream())
            .sorted()
            .toList();
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The nodes %s would ignore %s. They must run Barnabas with all its features. Replace them, or unregister those that were removed permanently"
                .formatted(nodes, what));
  }

  /**
   * Whether a broker may register. A broker without the feature is admitted if another broker lacks
   * it too: the setting then predates the feature, and a migration must not be blocked.
   */
  public boolean admits(BrokerRegistrationRequest broker, BooleanSupplier isUsed) {
    return broker.features().stream().anyMatch(it -> it.name().equals(feature.name()))
        || image.brokers().isEmpty()
        || lackingBrokers().findAny().isPresent()
        || !isUsed.getAsBoolean();
  }

  private Stream<Integer> lackingBrokers() {
    return image.brokers().values().stream()
        .filter(it -> !it.features().contains(feature))
        .map(BrokerRegistration::id);
  }
}
