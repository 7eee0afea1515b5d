package io.barnabas.client.network;

import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Node;
import io.barnabas.protocol.channel.NodeIdentity;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which node is expected at each address, according to the latest metadata. Confined to one
 * shard.
 */
final class ExpectedNodes {
  private volatile boolean isChecking = true;
  private @Nullable String clusterId;
  private Collection<Node> nodes = List.of();

  /** May be called from any thread. */
  void stopChecking() {
    isChecking = false;
  }

  void learn(ClusterView view) {
    clusterId = view.clusterId();
    nodes = view.nodes().values();
  }

  /**
   * Returns the node expected at an address, or null to skip the check. A bootstrap address may
   * lead to any broker of the cluster.
   */
  @Nullable NodeIdentity at(BrokerAddress address) {
    if (!isChecking || clusterId == null) {
      return null;
    }
    List<Node> there = nodes.stream().filter(it -> it.address().equals(address)).toList();
    return new NodeIdentity(
        clusterId, there.size() == 1 ? there.getFirst().id() : NodeIdentity.ANY_NODE);
  }
}
