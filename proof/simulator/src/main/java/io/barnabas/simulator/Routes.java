package io.barnabas.simulator;

import java.util.List;

/** Tells clients on which ports they find leaders and coordinators now. */
public interface Routes {
  /** The port of a partition's leader; one where nobody listens if it has none. */
  int leader(String topic, int partition);

  int leaderEpoch(String topic, int partition);

  /** The ports of all its replicas. */
  List<Integer> replicas(String topic, int partition);

  /** The partition of a coordinators' topic that a group or a transactional id lives in. */
  int partitionOf(String topic, String key);

  default int coordinator(String topic, String key) {
    return leader(topic, partitionOf(topic, key));
  }
}
