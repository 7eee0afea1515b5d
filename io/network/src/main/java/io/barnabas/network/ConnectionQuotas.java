package io.barnabas.network;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * The limits on accepting connections. They may change while the process runs.
 *
 * @param maxConnections {@code max.connections}; one more waits in the listener's backlog
 * @param maxPerSecond {@code max.connection.creation.rate}; likewise
 * @param maxPerIp {@code max.connections.per.ip}; one more is closed at once
 * @param listeners by the address that a listener was asked to bind
 * @param capacity how many the process has resources for; one more replaces an idle connection
 */
public record ConnectionQuotas(
    int maxConnections,
    int maxPerSecond,
    int maxPerIp,
    Map<InetAddress, Integer> perIpOverrides,
    Map<InetSocketAddress, ListenerQuota> listeners,
    int capacity) {
  /** No limit. */
  public static final int UNLIMITED = Integer.MAX_VALUE;

  /** Who connects to a listener. Only clients' connections are ever closed to make room. */
  public enum Role {
    CLIENT,
    /** Exempt from the broker's count and rate, at the cost of clients (KIP-402). */
    INTER_BROKER,
    /** Counted apart from the broker's listeners, as in Kafka. */
    CONTROLLER
  }

  /** The limits of one listener, which apply beside those of the broker. */
  public record ListenerQuota(Role role, int maxConnections, int maxPerSecond) {
    static final ListenerQuota NONE = new ListenerQuota(Role.CLIENT, UNLIMITED, UNLIMITED);
  }

  static ConnectionQuotas of(ProcessLimits limits) {
    return new ConnectionQuotas(
        limits.maxConnections(),
        UNLIMITED,
        limits.maxConnectionsPerIp(),
        Map.of(),
        Map.of(),
        UNLIMITED);
  }

  int maxOf(InetAddress address) {
    return perIpOverrides.getOrDefault(address, maxPerIp);
  }

  ListenerQuota at(InetSocketAddress address) {
    return listeners.getOrDefault(address, ListenerQuota.NONE);
  }
}
