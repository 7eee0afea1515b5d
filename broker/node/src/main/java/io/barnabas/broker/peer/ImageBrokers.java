package io.barnabas.broker.peer;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.channel.NodeIdentity;
import io.barnabas.replication.Brokers;
import java.net.InetSocketAddress;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the brokers that have registered in the cluster's image.
 *
 * @param listener the name of the one that brokers use among themselves
 * @param ownEpoch this run's broker epoch, given the image's, which may be another process's
 */
public record ImageBrokers(
    int self,
    String listener,
    Supplier<ClusterImage> image,
    LongUnaryOperator ownEpoch,
    BiConsumer<Integer, Boolean> fetcherNews)
    implements Brokers {
  public ImageBrokers(int self, String listener, Supplier<ClusterImage> image) {
    this(self, listener, image, LongUnaryOperator.identity(), (_, _) -> {});
  }

  @Override
  public @Nullable InetSocketAddress addressOf(int brokerId) {
    BrokerRegistration broker = image.get().brokers().get(brokerId);
    Endpoint endpoint = broker == null ? null : broker.endpoint(listener);
    return endpoint == null ? null : Brokers.address(endpoint.host(), endpoint.port());
  }

  @Override
  public long epochOf(int brokerId) {
    BrokerRegistration broker = image.get().brokers().get(brokerId);
    long registered = broker == null ? NO_EPOCH : broker.epoch();
    return brokerId == self ? ownEpoch.applyAsLong(registered) : registered;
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

  @Override
  public NodeIdentity identityOf(int brokerId) {
    return new NodeIdentity(image.get().clusterId(), brokerId);
  }

  @Override
  public void onLeaderReachable(int brokerId, boolean isReachable) {
    fetcherNews.accept(brokerId, isReachable);
  }
}
