package io.barnabas.broker.security;

import io.barnabas.broker.cluster.NodeTransports;
import io.barnabas.client.network.ClientSecurity;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.objectstore.ObjectStores;
import io.barnabas.protocol.login.TokenVerifier;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Gives each listener, and the way to other nodes, a transport that speaks its protocol. */
public interface Network extends NodeTransports {
  /** All of it in plaintext, as in a simulation. */
  static Network plain(Transport transport) {
    return plain(transport, ObjectStores::open);
  }

  /** All of it in plaintext, with an object store of the caller's. */
  static Network plain(Transport transport, Function<BrokerConfig, Optional<ObjectStore>> stores) {
    return new Network() {
      @Override
      public Optional<ObjectStore> openObjectStore(BrokerConfig config) {
        return stores.apply(config);
      }

      @Override
      public Transport at(Listener listener) {
        return transport;
      }

      @Override
      public Transport toBrokers() {
        return transport;
      }

      @Override
      public Transport toControllers() {
        return transport;
      }
    };
  }

  /** For accepting at a listener. */
  Transport at(Listener listener);

  /** Applies the TLS settings that were changed at run time, before a listener opens. Blocks. */
  default void catchUp(ClusterImage image) {}

  /** Checks the tokens of clients that log in with one at a listener. */
  default TokenVerifier tokens(String listener) {
    throw new InvalidConfigException("No token validator is configured for " + listener);
  }

  /**
   * The index of the listener that clients in this process use. It is the first, unless that is not
   * advertised or wants a login: a node has an account only where brokers meet.
   */
  static int ownClientsListener(BrokerConfig config) {
    List<Listener> bound = config.listeners().bound();
    return IntStream.range(0, bound.size())
        .filter(
            _ ->
                bound.getFirst().protocol().hasLogin()
                    || config.listeners().advertised().stream()
                        .noneMatch(it -> it.name().equals(bound.getFirst().name())))
        .filter(at -> bound.get(at).name().equalsIgnoreCase(config.interBrokerListener()))
        .findFirst()
        .orElse(0);
  }

  /** The index of the listener between brokers. A single node may advertise only others. */
  static int brokersListener(BrokerConfig config) {
    List<String> bound = config.listeners().bound().stream().map(Listener::name).toList();
    return config.listeners().advertised().stream()
        .map(Listener::name)
        .filter(bound::contains)
        .min(Comparator.comparing(name -> !name.equalsIgnoreCase(config.interBrokerListener())))
        .map(bound::indexOf)
        .orElse(0);
  }

  /** How a client in this process reaches other brokers, at {@link #ownClientsListener}. */
  default ClientSecurity asClient() {
    return ClientSecurity.NONE;
  }

  /** The same at the listener between brokers, as this broker. */
  default ClientSecurity asBroker() {
    return ClientSecurity.NONE;
  }

  /** Closes connections whose credential is gone. A plain network has no logins to watch. */
  default OpenLogins openLogins() {
    return new OpenLogins();
  }

  /** Who connects without a login. A plain network keeps no listener open beside a secured one. */
  default OpenClients openClients() {
    return new OpenClients(() -> 0);
  }

  /** What is wrong or risky about the node's security, as lines of a {@code TaskStatus}. */
  default List<String> findings() {
    return List.of();
  }

  /** What is remembered of the users in SCRAM JAAS lines. */
  default BootstrapUsers bootstrapUsers() {
    return BootstrapUsers.NONE;
  }
}
