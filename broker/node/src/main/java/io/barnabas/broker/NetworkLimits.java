package io.barnabas.broker;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.Listener;
import io.barnabas.config.SocketConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.network.ConnectionLimits;
import io.barnabas.network.ConnectionQuotas;
import io.barnabas.network.ConnectionQuotas.ListenerQuota;
import io.barnabas.network.ConnectionQuotas.Role;
import io.barnabas.network.NettyShards;
import io.barnabas.network.NettyTransport;
import io.barnabas.network.ProcessLimits;
import io.barnabas.network.SocketOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a node's transport, and keeps its connection quotas in step with the settings. */
final class NetworkLimits {
  private static final Logger log = LoggerFactory.getLogger(NetworkLimits.class);

  private final BrokerBudget budget;
  private final NettyTransport transport;
  private final Map<InetSocketAddress, Listener> listeners = new HashMap<>();
  private BrokerConfig current;
  private @Nullable Object followed;
  private CompletableFuture<Void> applied = CompletableFuture.completedFuture(null);

  /** Blocks to look up host names. */
  NetworkLimits(BrokerBudget budget, NettyShards shards) {
    this.budget = budget;
    current = budget.config();
    Stream.concat(current.listeners().bound().stream(), current.listeners().controllers().stream())
        .forEach(it -> listeners.putIfAbsent(ListenerAddresses.bindAddress(it), it));
    SocketConfig sockets = current.sockets();
    ConnectionLimits usual = ConnectionLimits.defaults();
    transport =
        new NettyTransport(
            shards,
            new ProcessLimits(
                budget.requestBytes(), sockets.maxConnections(), sockets.maxConnectionsPerIp()),
            new ConnectionLimits(
                // As it was set: a request that only the memory can't take gets an error code.
                current.clampedTo(Map.of()).sockets().requestMaxBytes(),
                Math.min(usual.maxOpenExchanges(), sockets.queuedMaxRequests()),
                Math.clamp(budget.requestBytes() / 4, 1, usual.maxRequestBytes()),
                usual.maxUnsentBytes(),
                sockets.connectionsMaxIdleMs()),
            new SocketOptions(
                sockets.sendBufferBytes(),
                sockets.receiveBufferBytes(),
                sockets.listenBacklogSize()));
    apply(current);
  }

  NettyTransport transport() {
    return transport;
  }

  /** Must be called for each new image, always on the same shard. */
  @SuppressWarnings("ReferenceEquality")
  void follow(ClusterImage image) {
    if (image.configs() == followed) {
      return;
    }
    followed = image.configs();
    BrokerConfig next = EffectiveConfig.of(budget.config(), image);
    if (!next.layers().equals(current.layers())) {
      List<String> known = budget.warnings(current);
      budget.warnings(next).stream().filter(it -> !known.contains(it)).forEach(log::warn);
      current = next;
      // Looking up host names blocks, so changes are applied off the shard, in their order.
      applied =
          applied
              .thenRunAsync(() -> apply(next), Thread::startVirtualThread)
              .exceptionally(
                  recovery(
                      failure -> {
                        log.error("Connection limits were not updated", failure);
                        return null;
                      }));
    }
  }

  private void apply(BrokerConfig config) {
    SocketConfig sockets = config.sockets();
    Map<InetSocketAddress, ListenerQuota> quotas = new HashMap<>();
    listeners.forEach(
        (address, listener) ->
            quotas.put(
                address,
                new ListenerQuota(
                    roleOf(listener),
                    ownLimit(config, listener, "max.connections"),
                    ownLimit(config, listener, "max.connection.creation.rate"))));
    transport.limitConnections(
        new ConnectionQuotas(
            sockets.maxConnections(),
            sockets.maxConnectionCreationRate(),
            sockets.maxConnectionsPerIp(),
            resolve(sockets.maxConnectionsPerIpOverrides()),
            quotas,
            budget.connections()));
  }

  private Role roleOf(Listener listener) {
    BrokerConfig started = budget.config();
    List<Listener> bound = started.listeners().bound();
    if (!bound.contains(listener)) {
      return Role.CONTROLLER;
    }
    return bound.size() > 1 && listener.name().equalsIgnoreCase(started.interBrokerListener())
        ? Role.INTER_BROKER
        : Role.CLIENT;
  }

  private static int ownLimit(BrokerConfig config, Listener listener, String name) {
    String text = config.ownTextOf(listener.name(), name);
    return text == null
        ? ConnectionQuotas.UNLIMITED
        : (Integer) ConfigTable.BROKER.require(name).parse(text);
  }

  private static Map<InetAddress, Integer> resolve(Map<String, Integer> byHost) {
    Map<InetAddress, Integer> byAddress = new HashMap<>();
    byHost.forEach(
        (host, count) -> {
          try {
            Stream.of(InetAddress.getAllByName(host)).forEach(it -> byAddress.put(it, count));
          } catch (UnknownHostException e) {
            log.warn("max.connections.per.ip.overrides: ignoring the unknown host {}", host);
          }
        });
    return byAddress;
  }
}
