package io.barnabas.broker.security;

import io.barnabas.broker.security.token.TokenGroups;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.login.TokenVerifier;
import io.barnabas.security.login.InvalidLoginException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listener's SASL mechanisms, rebuilt when their dynamic configs change. Thread-safe. */
final class CurrentMechanisms {
  private static final Logger log = LoggerFactory.getLogger(CurrentMechanisms.class);

  private final BrokerConfig started;
  private final String listener;
  private final Supplier<ClusterImage> image;
  private final Function<String, TokenVerifier> tokens;
  private final BootstrapUsers bootstrap;
  private final TokenGroups groups;
  private Map<String, String> applied = Map.of();
  private Mechanisms mechanisms;

  CurrentMechanisms(
      BrokerConfig started,
      String listener,
      Supplier<ClusterImage> image,
      Function<String, TokenVerifier> tokens,
      BootstrapUsers bootstrap) {
    this.started = started;
    this.listener = listener;
    this.image = image;
    this.tokens = tokens;
    this.bootstrap = bootstrap;
    groups = new TokenGroups(started, listener, () -> image.get().acls());
    mechanisms = new Mechanisms(started, listener, image, tokens, bootstrap);
  }

  String listener() {
    return listener;
  }

  synchronized Mechanisms get() {
    Map<String, String> dynamic =
        new HashMap<>(image.get().configs(ConfigResource.ofBroker(started.nodeId())));
    dynamic.keySet().removeIf(name -> !name.contains("sasl."));
    if (!dynamic.equals(applied)) {
      applied = dynamic;
      try {
        mechanisms =
            new Mechanisms(
                started.withDynamic(dynamic, Map.of()), listener, image, tokens, bootstrap);
      } catch (InvalidConfigException | InvalidLoginException e) {
        log.error("Listener {} keeps its previous SASL settings: {}", listener, e.getMessage());
      }
    }
    return mechanisms;
  }

  /** The groups of a bearer token that has been verified. */
  UserGroups groupsOf(String token) {
    return groups.of(token);
  }

  UserGroups groupsOfPlainLogin() {
    return groups.ofPlainLogin();
  }
}
