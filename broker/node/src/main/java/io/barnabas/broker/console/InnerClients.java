package io.barnabas.broker.console;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.network.PeerLogLimit;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Creates clients that reach this broker in-process, and other brokers over the network.
 *
 * @param shard the shard that handles their requests
 */
public record InnerClients(
    int nodeId, Supplier<ClusterImage> image, Shard shard, InnerView.Reach reach) {
  /** A new client, which the caller closes. */
  public Cluster connect(String clientId, int patienceMs, int maxResponseBytes) {
    InetSocketAddress address = reach.address();
    ClientConfig client =
        ClientConfig.from(
                new ClientProperties(
                    Map.of(
                        "bootstrap.servers",
                        new BrokerAddress(address.getHostString(), address.getPort()).toString(),
                        "default.api.timeout.ms",
                        Integer.toString(patienceMs))),
                clientId)
            .with(reach.others().get());
    ClientLoop loop = ClientLoop.start(client, maxResponseBytes);
    return new Cluster(
        client, new ClientLoop(loop.shard(), transport(loop.transport(), shard), loop::close));
  }

  /** Connects to this broker on the given shard, and to the others over the network. */
  public Transport transport(Transport network, Shard serving) {
    return new InnerTransport(
        network, this::isOwn, serving, reach.address(), reach.own(), new PeerLogLimit());
  }

  private boolean isOwn(InetSocketAddress wanted) {
    String host = wanted.getHostString();
    int port = wanted.getPort();
    if (host.equals(reach.address().getHostString()) && port == reach.address().getPort()) {
      return true;
    }
    BrokerRegistration self = image.get().brokers().get(nodeId);
    return self != null
        && self.endpoints().stream().anyMatch(end -> end.host().equals(host) && end.port() == port);
  }
}
