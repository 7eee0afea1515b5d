package io.barnabas.broker.security;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.PluginSettings;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.network.tls.TlsChange;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.security.tls.InvalidTlsException;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Validates a broker's new TLS and SASL settings before they are stored. */
record SecurityChange(BrokerConfig before, BrokerConfig after, Supplier<ClusterImage> image) {
  private static final List<String> OF_OWN_LOGIN =
      List.of("sasl.mechanism.inter.broker.protocol", "sasl.kerberos.service.name");

  private Stream<Listener> listeners() {
    return Stream.concat(
        before.listeners().bound().stream(), before.listeners().controllers().stream());
  }

  private static TlsSettings tls(BrokerConfig config, Listener listener) {
    return SecuredNetwork.settingsOf(config, listener.name(), listener.protocol());
  }

  /**
   * Loads the key and trust stores of the listeners that the named settings affect. Blocks.
   *
   * @throws InvalidTlsException if a listener would stop working
   */
  void checkTls(Set<String> names) {
    listeners()
        .filter(it -> it.protocol().isEncrypted() && isNamed(it, "ssl.", names))
        .forEach(this::checkTlsAt);
  }

  /**
   * Builds the SASL mechanisms of the listeners that the named settings affect. Blocks.
   *
   * @throws InvalidConfigException if a mechanism is unusable, or the change needs a restart
   */
  void checkSasl(Set<String> names) {
    listeners()
        .filter(it -> it.protocol().hasLogin() && isNamed(it, "sasl.", names))
        .forEach(it -> checkSaslAt(it.name()));
  }

  private static boolean isNamed(Listener listener, String family, Set<String> names) {
    String prefix = "listener.name." + listener.name().toLowerCase(Locale.ROOT) + ".";
    return names.stream()
        .anyMatch(
            name ->
                name.startsWith(family)
                    || (name.startsWith(prefix)
                        && name.substring(prefix.length()).contains(family)));
  }

  private void checkTlsAt(Listener listener) {
    JdkTls next = JdkTls.load(tls(after, listener));
    TlsChange change = new TlsChange(previous(listener).orElse(next), next);
    change.checkUsable();
    if (!Boolean.parseBoolean(before.textOf(listener.name(), "ssl.allow.dn.changes"))) {
      change.checkSameSubject();
    }
    if (!Boolean.parseBoolean(before.textOf(listener.name(), "ssl.allow.san.changes"))) {
      change.checkNoNameIsLost();
    }
    if (Mechanisms.ofNodes(before, listener.name()).isPresent()) {
      change.checkTrustBetweenNodes();
    }
  }

  /** Returns empty if the old stores are missing or invalid, so that they can still be replaced. */
  private Optional<JdkTls> previous(Listener listener) {
    try {
      return Optional.of(JdkTls.load(tls(before, listener)));
    } catch (InvalidTlsException e) {
      return Optional.empty();
    }
  }

  private void checkSaslAt(String listener) {
    Mechanisms next =
        new Mechanisms(
            after,
            listener,
            image,
            _ -> {
              throw new IllegalStateException();
            });
    BrokerConfig file = before.withDynamic(Map.of(), Map.of());
    if (next.has(Mechanisms.BEARER)
        && !loginOf(file, listener, Mechanisms.BEARER)
            .equals(loginOf(after, listener, Mechanisms.BEARER))) {
      throw needsRestart("OAUTHBEARER");
    }
    for (String mechanism : next.names()) {
      if (new PluginSettings(file).serverHandler(listener, mechanism).isPresent()
          && !(Mechanisms.enabled(file, listener).contains(mechanism)
              && Mechanisms.find(file, listener, mechanism)
                  .equals(Mechanisms.find(after, listener, mechanism)))) {
        throw needsRestart(mechanism + " with a callback handler");
      }
    }
    for (String name : OF_OWN_LOGIN) {
      if (!Objects.equals(file.textOf(listener, name), after.textOf(listener, name))) {
        throw needsRestart(name);
      }
    }
    if (Mechanisms.ofNodes(file, listener)
        .filter(used -> !loginOf(file, listener, used).equals(loginOf(after, listener, used)))
        .isPresent()) {
      throw needsRestart("Inter-node authentication on listener " + listener);
    }
  }

  /**
   * Returns a login module's options without other users' passwords, or empty if the mechanism is
   * not enabled.
   */
  private static Optional<Map<String, String>> loginOf(
      BrokerConfig config, String listener, String mechanism) {
    Map<String, String> options =
        new HashMap<>(
            Mechanisms.find(config, listener, mechanism)
                .map(JaasText.Entry::options)
                .orElse(Map.of()));
    String own = "user_" + options.get("username");
    options.keySet().removeIf(name -> name.startsWith("user_") && !name.equals(own));
    return Optional.of(options)
        .filter(_ -> Mechanisms.enabled(config, listener).contains(mechanism));
  }

  private static InvalidConfigException needsRestart(String what) {
    return new InvalidConfigException(
        what + " can't be changed at run time: set it in the properties file and restart");
  }
}
