package io.barnabas.console.broker;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.Node;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Recent;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the address and rack of each broker, including dead brokers, which Metadata omits.
 * DescribeCluster lists those since Kafka 4.0 (KIP-1073); for older clusters the last seen values
 * are used. Thread-safe.
 */
public final class BrokerAddresses {
  private static final int KEPT_MS = 5_000;

  private final Recent<List<Node>> registered;

  /** The last seen address and rack, kept only for the brokers on the latest page. */
  private final Map<Integer, Node> seen = new ConcurrentHashMap<>();

  public BrokerAddresses(Clients clients) {
    this.registered = new Recent<>(KEPT_MS, () -> registered(clients));
  }

  /** Adds the known addresses and racks to the page. */
  public BrokerPage complete(BrokerPage page, Collection<Node> inMetadata) {
    List<Integer> ids = page.brokers().stream().map(BrokerPage.Row::id).toList();
    List<Node> others = ids.size() > inMetadata.size() ? registered.get() : List.of();
    Stream.concat(others.stream(), inMetadata.stream()).forEach(node -> seen.put(node.id(), node));
    seen.keySet().retainAll(ids);
    return new BrokerPage(
        page.brokers().stream().map(row -> row.at(seen.get(row.id()))).toList(),
        page.self(),
        page.process(),
        page.requests());
  }

  private static List<Node> registered(Clients clients) {
    try {
      return clients.ask(BrokerAddresses::withFenced);
    } catch (ClientException _) {
      return List.of();
    }
  }

  private static List<Node> withFenced(Cluster cluster) {
    var request = new DescribeClusterRequest().includeFencedBrokers(true);
    return cluster.askAny(request, DescribeClusterResponse.class).brokers().stream()
        .map(it -> new Node(it.brokerId(), new BrokerAddress(it.host(), it.port()), it.rack()))
        .toList();
  }
}
