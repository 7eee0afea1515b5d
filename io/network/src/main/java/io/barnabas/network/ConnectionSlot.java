package io.barnabas.network;

import io.netty.channel.Channel;
import java.net.InetAddress;

/** The accepting shard's view of an open connection. */
final class ConnectionSlot {
  private static final long PRECISION_NS = 10_000_000;

  final long id;
  final Channel channel;
  final InetAddress address;
  final Listener listener;
  final ShardConnections connections;
  private volatile long lastUsedNs;
  private volatile boolean used;

  ConnectionSlot(
      long id,
      Channel channel,
      InetAddress address,
      Listener listener,
      ShardConnections connections) {
    this.id = id;
    this.channel = channel;
    this.address = address;
    this.listener = listener;
    this.connections = connections;
    lastUsedNs = connections.shard().clock().monotonicNs();
  }

  /** Called on the connection's shard. */
  void markUsed(long nowNs) {
    if (!used || nowNs - lastUsedNs > PRECISION_NS) {
      lastUsedNs = nowNs;
      used = true;
    }
  }

  boolean wasUsed() {
    return used;
  }

  long idleNs(long nowNs) {
    return nowNs - lastUsedNs;
  }

  /**
   * Closes the socket without TLS's close_notify, which would wait for the peer. May be called from
   * any thread.
   */
  void abort() {
    if (connections.shard().isCurrent()) {
      channel.unsafe().close(channel.unsafe().voidPromise());
    } else {
      connections.shard().execute(this::abort);
    }
  }
}
