package io.barnabas.config;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The address and authentication of the schema registry or the HTTP proxy.
 *
 * @param prefix the prefix of its settings, such as {@code http}
 * @param port 0 picks a free port
 * @param listener the Kafka listener whose authentication rules apply
 */
public record HttpEndpoint(
    String prefix, String host, int port, Listener listener, boolean hasTls) {
  private static final String CLIENT_AUTH = "ssl.client.auth";

  /**
   * @throws InvalidConfigException if the endpoint would admit more clients than its listener does,
   *     or none at all
   */
  static HttpEndpoint read(String prefix, BrokerConfig config, ConfigValues values) {
    if (!config.cluster().isBroker()) {
      throw new InvalidConfigException(prefix + ".port needs a node with the broker role");
    }
    String host = values.stringOf(prefix + ".host");
    Listener listener = listener(prefix, config);
    boolean hasTls =
        values.find(prefix + ".tls") instanceof Boolean isWanted
            ? isWanted
            : listener.protocol().isEncrypted()
                && !(OpenListeners.isLoopback(host)
                    && clientAuth(config, listener).equalsIgnoreCase("none"));
    if (!hasTls && needsCertificate(config, listener)) {
      throw new InvalidConfigException(
          "%s.tls=false can't be used: the listener %s requires client certificates"
              .formatted(prefix, listener.name()));
    }
    if (hasOnlyKerberos(config, listener)) {
      throw new InvalidConfigException(
          "%1$s.port can't be used: the listener %2$s has only GSSAPI, which is not served over HTTP. Name another in %1$s.listener.name"
              .formatted(prefix, listener.name()));
    }
    return new HttpEndpoint(prefix, host, values.intOf(prefix + ".port"), listener, hasTls);
  }

  /**
   * Prefers a listener that authenticates. An unauthenticated listener beside it is usually for
   * inter-node traffic, and must not determine HTTP access.
   */
  private static Listener listener(String prefix, BrokerConfig config) {
    List<Listener> bound = config.listeners().bound();
    String name = config.layers().text(prefix + ".listener.name");
    if (name == null || name.isBlank()) {
      return bound.stream()
          .min(
              Comparator.comparing((Listener it) -> !authenticates(config, it))
                  .thenComparing(it -> hasOnlyKerberos(config, it))
                  .thenComparing(it -> it.name().equalsIgnoreCase(config.interBrokerListener())))
          .orElseThrow();
    }
    return bound.stream()
        .filter(it -> it.name().equalsIgnoreCase(name.strip()))
        .findFirst()
        .orElseThrow(
            () ->
                new InvalidConfigException(
                    "Invalid value %s for configuration %s.listener.name: it must be one of %s"
                        .formatted(name, prefix, bound.stream().map(Listener::name).toList())));
  }

  private static boolean authenticates(BrokerConfig config, Listener listener) {
    return listener.protocol().hasLogin() || needsCertificate(config, listener);
  }

  private static boolean hasOnlyKerberos(BrokerConfig config, Listener listener) {
    return listener.protocol().hasLogin()
        && String.valueOf(config.textOf(listener.name(), "sasl.enabled.mechanisms"))
            .strip()
            .equals("GSSAPI");
  }

  private static boolean needsCertificate(BrokerConfig config, Listener listener) {
    return clientAuth(config, listener).equalsIgnoreCase("required");
  }

  /** A SASL_SSL listener uses only the listener-prefixed {@code ssl.client.auth} (KIP-684). */
  static String clientAuth(BrokerConfig config, Listener listener) {
    String text =
        switch (listener.protocol()) {
          case PLAINTEXT, SASL_PLAINTEXT -> null;
          case SSL -> config.textOf(listener.name(), CLIENT_AUTH);
          case SASL_SSL -> config.ownTextOf(listener.name(), CLIENT_AUTH);
        };
    return text == null ? "none" : text.strip();
  }

  /** Whether a client must show a certificate, under settings that may have changed at run time. */
  public boolean needsCertificate(BrokerConfig current) {
    return needsCertificate(current, listener);
  }

  /** Whether it also serves clients as it did before it was secured. */
  public boolean isKeptOpen(BrokerConfig config) {
    return OpenListeners.isKeptOpen(config, listener.protocol());
  }

  /** Returns an {@code ssl.*} setting, or null if it is unset. */
  public @Nullable String tlsSetting(BrokerConfig current, String name) {
    return name.equals(CLIENT_AUTH)
        ? clientAuth(current, listener)
        : current.textOf(listener.name(), name);
  }

  /** Returns a security warning to show if the endpoint is reachable from other machines. */
  public Optional<String> exposure(BrokerConfig config) {
    if (listener.protocol().hasLogin() && !hasTls) {
      return Optional.of(
          "%1$s.host=%2$s takes passwords and tokens from other machines without TLS: set %1$s.tls=true"
              .formatted(prefix, host));
    }
    return authenticates(config, listener)
            || config.authorizer().filter(OpenListeners::keepsOut).isPresent()
        ? Optional.empty()
        : Optional.of(
            "Everybody who reaches %s.host=%s may use it without authentication. To let in only those you know: bin/barnabas secure"
                .formatted(prefix, host));
  }
}
