package io.barnabas.simulator.mixed;

import io.barnabas.simulator.cluster.SimulatedPartition;

/** Names a partition in either cluster. */
record Partition(String topic, int index) {
  static Partition of(SimulatedPartition partition) {
    return new Partition(partition.topic(), partition.index());
  }

  @Override
  public String toString() {
    return topic + "-" + index;
  }
}
