package io.barnabas.network;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/**
 * The limits on accepting connections. They may change while the process runs.
 *
 * @param maxConnections {@code max.connections}; excess connections wait in the listener's backlog
 * @param maxPerSecond {@code max.connection.creation.rate}; excess connections wait in the backlog
 * @param maxPerIp {@code max.connections.per.ip}; excess connections are closed at once
 * @param listeners the limits of each listener, by its configured bind address
 * @param capacity how many connections the process has resources for; beyond that, a new connection
 *     replaces an idle one
 */
public record ConnectionQuotas(
    int maxConnections,
    int maxPerSecond,
    int maxPerIp,
    Map<InetAddress, Integer> perIpOverrides,
    Map<InetSocketAddress, ListenerQuota> listeners,
    int capacity) {
  public static final int UNLIMITED = Integer.MAX_VALUE;

  /** Who connects to a listener. Only clients' connections are ever closed to make room. */
  public enum Role {
    CLIENT,
    /**
     * Exempt from the broker-wide connection count and rate limits; client connections are closed
     * to make room (KIP-402).
     */
    INTER_BROKER,
    /** Counted separately from the broker's listeners, as in Kafka. */
    CONTROLLER
  }

  /** The limits of one listener, which apply in addition to the broker-wide limits. */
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
