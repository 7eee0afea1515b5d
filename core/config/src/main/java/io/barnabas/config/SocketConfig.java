package io.barnabas.config;

import java.util.Map;

/** Holds the settings of connections; bytes, milliseconds and counts as the names say. */
public final class SocketConfig {
  private final ConfigValues values;

  SocketConfig(ConfigValues values) {
    this.values = values;
  }

  /** The kernel's send buffer, -1 to leave it to the system. */
  public int sendBufferBytes() {
    return values.intOf("socket.send.buffer.bytes");
  }

  /** The kernel's receive buffer, -1 to leave it to the system. */
  public int receiveBufferBytes() {
    return values.intOf("socket.receive.buffer.bytes");
  }

  /** The largest request frame taken, without its length field. */
  public int requestMaxBytes() {
    return values.intOf("socket.request.max.bytes");
  }

  /** The largest batch taken from a producer, whatever its topic allows. */
  public int batchMaxBytes() {
    return Math.min(requestMaxBytes(), values.intOf("max.broker.message.bytes"));
  }

  /** Connections the system may hold that were not accepted yet. */
  public int listenBacklogSize() {
    return values.intOf("socket.listen.backlog.size");
  }

  /** Memory all requests under way may take, -1 for no limit of the user's. */
  public long queuedMaxRequestBytes() {
    return values.longOf("queued.max.request.bytes");
  }

  /** When a connection on which nothing moves is closed. */
  public long connectionsMaxIdleMs() {
    return values.longOf("connections.max.idle.ms");
  }

  /** Connections to this broker. */
  public int maxConnections() {
    return values.intOf("max.connections");
  }

  /** Connections from one IP address. */
  public int maxConnectionsPerIp() {
    return values.intOf("max.connections.per.ip");
  }

  /** Exceptions from {@link #maxConnectionsPerIp}, by host name or address. */
  public Map<String, Integer> maxConnectionsPerIpOverrides() {
    return Allowed.HostCounts.parse(values.stringOf("max.connections.per.ip.overrides"));
  }

  /** New connections a second. */
  public int maxConnectionCreationRate() {
    return values.intOf("max.connection.creation.rate");
  }

  /** Requests of one connection that may be under way. */
  public int queuedMaxRequests() {
    return values.intOf("queued.max.requests");
  }

  void checkAgreement() {
    if (maxConnectionsPerIp() == 0 && maxConnectionsPerIpOverrides().isEmpty()) {
      throw new InvalidConfigException(
          "max.connections.per.ip=0 lets nobody in: set max.connections.per.ip.overrides too");
    }
  }
}
