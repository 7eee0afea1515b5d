package io.barnabas.cli.reassign;

import io.barnabas.client.TopicPartition;
import java.util.Comparator;

/** Names one replica of a partition. Written as Kafka writes it: {@code orders-3-1}. */
record ReplicaName(int broker, TopicPartition partition) implements Comparable<ReplicaName> {
  @Override
  public int compareTo(ReplicaName other) {
    return Comparator.comparingInt(ReplicaName::broker)
        .thenComparing(ReplicaName::partition)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return partition + "-" + broker;
  }
}
