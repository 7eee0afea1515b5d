package io.barnabas.broker.cluster;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.replication.Brokers;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the brokers that have registered in the cluster's image.
 *
 * @param listener the name of the one that brokers use among themselves
 */
record ImageBrokers(int self, String listener, Supplier<ClusterImage> image) implements Brokers {
  @Override
  public @Nullable InetSocketAddress addressOf(int brokerId) {
    BrokerRegistration broker = image.get().brokers().get(brokerId);
    Endpoint endpoint = broker == null ? null : broker.endpoint(listener);
    return endpoint == null ? null : address(endpoint.host(), endpoint.port());
  }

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

  @Override
  public long epochOf(int brokerId) {
    BrokerRegistration broker = image.get().brokers().get(brokerId);
    return broker == null ? NO_EPOCH : broker.epoch();
  }

  @Override
  public boolean isInService(int brokerId) {
    BrokerRegistration broker = image.get().brokers().get(brokerId);
    return broker != null && !broker.isFenced() && !broker.isInControlledShutdown();
  }

  @Override
  public @Nullable String rackOf(int brokerId) {
    BrokerRegistration broker = image.get().brokers().get(brokerId);
    return broker == null ? null : broker.rack();
  }
}
