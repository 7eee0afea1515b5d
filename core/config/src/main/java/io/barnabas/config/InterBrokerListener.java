package io.barnabas.config;

import java.util.List;
import java.util.Optional;

/** Checks that a broker has its inter-broker listener. A standalone node needs none. */
record InterBrokerListener(BrokerConfig config) {
  private static final String NAME = "inter.broker.listener.name";
  private static final String PROTOCOL = "security.inter.broker.protocol";

  /**
   * @throws InvalidConfigException if the configured listener is missing, or is less secure than
   *     the configured protocol
   */
  void check() {
    if (!isInCluster()) {
      return;
    }
    Optional<Listener> found = find();
    if (found.isEmpty() && (isSet(NAME) || isSet(PROTOCOL))) {
      throw new InvalidConfigException(
          line(isSet(NAME) ? NAME : PROTOCOL) + " names none of the listeners " + names());
    }
    if (isSet(PROTOCOL) && found.filter(this::isWeakerThanAsked).isPresent()) {
      throw new InvalidConfigException(
          "%s, but the inter-broker listener %s uses %s"
              .formatted(line(PROTOCOL), found.get().name(), found.get().protocol()));
    }
  }

  /**
   * A missing default listener is only a warning, because a one-broker cluster works without it.
   */
  Optional<String> warning() {
    return isInCluster() && find().isEmpty()
        ? Optional.of(
            "Brokers can't replicate without a listener %s: set %s to one of %s"
                .formatted(config.interBrokerListener(), NAME, names()))
        : Optional.empty();
  }

  private boolean isWeakerThanAsked(Listener listener) {
    Listener.SecurityProtocol asked = Listener.SecurityProtocol.valueOf(text(PROTOCOL));
    return (asked.isEncrypted() && !listener.protocol().isEncrypted())
        || (asked.hasLogin() && !listener.protocol().hasLogin());
  }

  private boolean isInCluster() {
    return config.cluster().isBroker() && !config.cluster().isAlone();
  }

  private Optional<Listener> find() {
    return config.listeners().bound().stream()
        .filter(it -> it.name().equalsIgnoreCase(config.interBrokerListener()))
        .findFirst();
  }

  private List<String> names() {
    return config.listeners().bound().stream().map(Listener::name).toList();
  }

  private boolean isSet(String name) {
    return !text(name).isEmpty();
  }

  private String line(String name) {
    return name + "=" + text(name);
  }

  private String text(String name) {
    return config.layers().statics().getOrDefault(name, "").strip();
  }
}
