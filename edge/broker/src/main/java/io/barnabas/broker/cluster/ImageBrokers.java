package io.barnabas.broker.cluster;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.replication.Brokers;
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
    return endpoint == null ? null : Brokers.address(endpoint.host(), endpoint.port());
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
