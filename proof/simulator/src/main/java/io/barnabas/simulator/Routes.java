package io.barnabas.simulator;

import java.util.List;

/** Looks up the ports of the current leaders and coordinators for simulated clients. */
public interface Routes {
  /** Returns the port of the partition's leader, or an unused port if it has no leader. */
  int leader(String topic, int partition);

  int leaderEpoch(String topic, int partition);

  /** Returns the ports of the partition's replicas. */
  List<Integer> replicas(String topic, int partition);

  /** Returns the partition of the internal topic that stores this group or transactional id. */
  int partitionOf(String topic, String key);

  /**
   * Whether the broker at the port was replaced as leader and can't find out, because all other
   * in-sync replicas have gone down since.
   */
  default boolean hasStoppedSuccessor(int port, String topic, int partition) {
    return false;
  }

  default int coordinator(String topic, String key) {
    return leader(topic, partitionOf(topic, key));
  }
}
