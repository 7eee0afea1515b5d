package io.barnabas.replication;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.NodeIdentity;
import io.barnabas.protocol.channel.RequestChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Tells replicas what they have to know of the cluster's brokers. Any shard may ask. */
public interface Brokers {
  /** The epoch of one that is not registered. */
  long NO_EPOCH = -1;

  /** This one. */
  int self();

  /** Where other brokers reach this one; null while that is not known. */
  @Nullable InetSocketAddress addressOf(int brokerId);

  /** The epoch under which a broker is registered; {@link #NO_EPOCH} if it is not. */
  long epochOf(int brokerId);

  /** Whether a broker is in service: neither fenced nor about to stop. */
  boolean isInService(int brokerId);

  /** The rack or zone a broker is in, null where none is known. */
  @Nullable String rackOf(int brokerId);

  /** Null where connections are not checked. */
  default @Nullable NodeIdentity identityOf(int brokerId) {
    return null;
  }

  /** A channel that reaches this broker of this cluster, or nobody. */
  default RequestChannel channelTo(
      int brokerId, InetSocketAddress address, Shard shard, Transport transport) {
    ChannelSettings settings = ChannelSettings.of("broker-" + self());
    return new RequestChannel(shard, transport, address, settings, () -> identityOf(brokerId));
  }

  /** A leader has stopped responding to this broker's fetches, or responds again. */
  default void onLeaderReachable(int brokerId, boolean isReachable) {}

  /** A name is looked up when a connection is made. */
  static InetSocketAddress address(String host, int port) {
    InetAddress literal = literal(host);
    return literal == null
        ? InetSocketAddress.createUnresolved(host, port)
        : new InetSocketAddress(literal, port);
  }

  /** Asked before each fetch of a follower, so an ordinary name must not cost an exception. */
  private static @Nullable InetAddress literal(String host) {
    if (!host.contains(":") && host.chars().anyMatch(Character::isLetter)) {
      return null;
    }
    try {
      return InetAddress.ofLiteral(host);
    } catch (IllegalArgumentException _) {
      return null;
    }
  }
}
