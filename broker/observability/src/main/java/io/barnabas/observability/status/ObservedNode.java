package io.barnabas.observability.status;

import java.util.Set;

/** A node's local view of its cluster. May be called from any thread except a shard's. */
public interface ObservedNode {
  int nodeId();

  /** Whether this node is a single-node cluster, with neither a quorum nor ZooKeeper. */
  boolean isStandalone();

  /** How many controllers have registered; none with ZooKeeper. */
  int controllers();

  /** Whether the quorum's voters are in its log, and not in {@code controller.quorum.voters}. */
  boolean hasDynamicQuorum();

  /** The other brokers that are not fenced, and the other registered controllers. */
  Set<Integer> otherNodes();

  NodeAlerts alerts();

  /** False for a dedicated controller, which serves no clients. */
  boolean isBroker();

  /**
   * Returns the faults that this node's own state shows.
   *
   * @param unreachable brokers to count as down although they are not fenced
   */
  ClusterHealth health(Set<Integer> unreachable);
}
