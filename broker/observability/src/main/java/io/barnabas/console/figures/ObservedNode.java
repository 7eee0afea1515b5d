package io.barnabas.console.figures;

import java.util.Set;

/** What a node knows of its cluster without asking another. Any thread but a shard's may call. */
public interface ObservedNode {
  int nodeId();

  /** Whether it is a cluster by itself, with neither a quorum nor ZooKeeper. */
  boolean isStandalone();

  /** How many controllers have registered; none with ZooKeeper. */
  int controllers();

  /** False for a node that is only a controller: it serves no client. */
  boolean isBroker();

  /**
   * The faults that its own state shows.
   *
   * @param unreachable brokers to count as down although they are not fenced
   */
  ClusterHealth health(Set<Integer> unreachable);
}
