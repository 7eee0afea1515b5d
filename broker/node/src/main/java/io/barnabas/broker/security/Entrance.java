package io.barnabas.broker.security;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.OpenListeners;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.plugin.ListenerPlugins;
import io.barnabas.plugin.Origin;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.CertificateNames;
import io.barnabas.protocol.login.SecurityPlugins;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds out who is at the other end of each new connection, before its requests are served. */
public final class Entrance {
  private static final String NAME_RULES = "ssl.principal.mapping.rules";

  private final BrokerConfig config;
  private final Supplier<ClusterImage> image;
  private final Network network;

  /**
   * @param image has the users
   */
  public Entrance(BrokerConfig config, Supplier<ClusterImage> image, Network network) {
    this.config = config;
    this.image = image;
    this.network = network;
  }

  /** Serves the connections of clients that are known. */
  @FunctionalInterface
  public interface Service {
    FrameHandler serve(Connection connection, Principal principal);

    /** Serves a client whose token may name groups. */
    default FrameHandler serve(
        Connection connection, Principal principal, Supplier<UserGroups> groups) {
      return serve(connection, principal);
    }

    /** Hears of a client that was not let in. */
    default void onRefused(Connection connection, String why) {}

    /** A connection is closed because it has not re-authenticated in time. */
    default void onExpired(Connection connection) {}
  }

  /**
   * Whom a listener lets in.
   *
   * @throws InvalidConfigException if its rules can't be read
   */
  public ConnectionAcceptor of(Listener listener, Service service) {
    ConnectionAcceptor secured = byProtocol(listener, service);
    if (!OpenListeners.isKeptOpen(config, listener.protocol())) {
      return secured;
    }
    ConnectionAcceptor open =
        byProtocol(
            new Listener(
                listener.name(),
                Listener.SecurityProtocol.PLAINTEXT,
                listener.host(),
                listener.port()),
            service);
    return connection ->
        connection.tlsSession().isPresent()
            ? secured.accept(connection)
            : network.openClients().watch(connection, open.accept(connection));
  }

  private ConnectionAcceptor byProtocol(Listener listener, Service service) {
    refuseStoredPlugins();
    if (listener.protocol().isEncrypted() && config.listeners().bound().contains(listener)) {
      network.catchUp(image.get());
    }
    Optional<ListenerPlugins> builder =
        network.plugins().at(listener.name()).filter(ListenerPlugins::authenticates);
    if (builder.isPresent() && !listener.protocol().hasLogin()) {
      return connection ->
          new PendingHandler(
              connection,
              builder
                  .get()
                  .identify(Origin.of(connection), connection.shard())
                  .thenApply(known -> service.serve(connection, known)));
    }
    return switch (listener.protocol()) {
      case PLAINTEXT ->
          connection ->
              service.serve(
                  connection, network.plugins().admit(listener.name(), Principal.ANONYMOUS));
      case SSL -> byCertificate(listener, service);
      case SASL_PLAINTEXT, SASL_SSL -> byLogin(listener, service);
    };
  }

  /** Those that were set at run time, under Kafka. A line in the file is the way to do without. */
  private void refuseStoredPlugins() {
    image
        .get()
        .configs(ConfigResource.ofBroker(config.nodeId()))
        .forEach(
            (name, value) -> {
              if (SecurityPlugins.refusal(name, value).isPresent()
                  && !config.layers().statics().containsKey(name)) {
                throw new InvalidConfigException(
                    "The dynamic configuration %s=%s is unsupported: plugins load only from the properties file. Set %s there, to that class or to Kafka's default"
                        .formatted(name, value, name));
              }
            });
  }

  private ConnectionAcceptor byLogin(Listener listener, Service service) {
    CurrentMechanisms mechanisms =
        new CurrentMechanisms(
            config, listener.name(), image, network::tokens, network.bootstrapUsers());
    LoginTerms terms = LoginTerms.of(config, listener.name(), mechanisms, network);
    return connection -> new SaslLogin(connection, terms, service);
  }

  private ConnectionAcceptor byCertificate(Listener listener, Service service) {
    CertificateNames names = names(listener);
    return connection -> {
      Optional<String> certified = connection.certifiedName();
      Optional<Principal> principal =
          certified.isEmpty()
              ? Optional.of(Principal.ANONYMOUS)
              : certified.flatMap(names::nameOf).map(Principal::ofUser);
      return principal
          .map(known -> service.serve(connection, network.plugins().admit(listener.name(), known)))
          .orElseGet(
              () -> {
                String name = certified.orElseThrow();
                service.onRefused(connection, "no rule fits the certificate of " + name);
                return refuse(connection, name);
              });
    };
  }

  private CertificateNames names(Listener listener) {
    String rules = config.textOf(listener.name(), NAME_RULES);
    try {
      return CertificateNames.parse(rules == null ? "DEFAULT" : rules);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(
          "Invalid value " + rules + " for configuration " + NAME_RULES + ": " + e.getMessage());
    }
  }

  private static FrameHandler refuse(Connection connection, String name) {
    connection.close("no rule of " + NAME_RULES + " fits its certificate, which is of " + name);
    return new FrameHandler() {
      @Override
      public void onFrame(Exchange exchange) {
        exchange.complete();
      }

      @Override
      public void onClosed() {}
    };
  }
}
