package io.barnabas.client.network;

import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Node;
import io.barnabas.protocol.channel.NodeIdentity;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Knows whom each address has to lead to, by the latest metadata. One shard. */
final class ExpectedNodes {
  private volatile boolean isChecking = true;
  private @Nullable String clusterId;
  private Collection<Node> nodes = List.of();

  /** Any thread. */
  void stopChecking() {
    isChecking = false;
  }

  void learn(ClusterView view) {
    clusterId = view.clusterId();
    nodes = view.nodes().values();
  }

  /** Null where any node will do. A bootstrap address may lead to any broker of the cluster. */
  @Nullable NodeIdentity at(BrokerAddress address) {
    if (!isChecking || clusterId == null) {
      return null;
    }
    List<Node> there = nodes.stream().filter(it -> it.address().equals(address)).toList();
    return new NodeIdentity(
        clusterId, there.size() == 1 ? there.getFirst().id() : NodeIdentity.ANY_NODE);
  }
}
