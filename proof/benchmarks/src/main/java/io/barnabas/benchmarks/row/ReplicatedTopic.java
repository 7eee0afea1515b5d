package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.Batch;
import io.barnabas.benchmarks.wire.ProduceFrame;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;

/** Finds out who leads the partitions of a topic on three nodes, by offering each node a record. */
record ReplicatedTopic(ThreeNodes cluster, Uuid id, int partitions) {
  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** A record that a leader has acknowledged. */
  record Written(int partition, int leader, long offset) {}

  /** Creates it when all nodes are there and have caught up. */
  static ReplicatedTopic create(ThreeNodes cluster, String name) throws IOException {
    return create(cluster, name, ThreeNodes.IDS.size());
  }

  static ReplicatedTopic create(ThreeNodes cluster, String name, int replicas) throws IOException {
    return create(cluster, name, replicas, ProduceRow.PARTITIONS);
  }

  static ReplicatedTopic create(ThreeNodes cluster, String name, int replicas, int partitions)
      throws IOException {
    awaitInSync(cluster);
    try (AdminConnection admin = AdminConnection.open(cluster.node(0).address())) {
      return new ReplicatedTopic(
          cluster, admin.createTopic(name, partitions, replicas), partitions);
    }
  }

  static void awaitInSync(ThreeNodes cluster) throws IOException {
    long startNs = System.nanoTime();
    while (!isInSync(cluster)) {
      pause(startNs);
    }
  }

  static boolean isInSync(ThreeNodes cluster) throws IOException {
    try (AdminConnection admin = AdminConnection.open(cluster.node(0).address())) {
      return isWhole(admin.metadata());
    }
  }

  private static boolean isWhole(MetadataResponse known) {
    return known.brokers().size() == ThreeNodes.IDS.size()
        && known.topics().stream()
            .flatMap(topic -> topic.partitions().stream())
            .allMatch(partition -> partition.isrNodes().size() == partition.replicaNodes().size());
  }

  /** Writes one record to each partition. */
  List<Written> writeToAll() throws IOException {
    List<Written> written = new ArrayList<>();
    for (int partition = 0; partition < partitions; partition++) {
      written.add(write(partition, ThreeNodes.IDS));
    }
    return written;
  }

  /** Offers a record to these nodes in turn, until one acknowledges it. */
  Written write(int partition, List<Integer> nodes) throws IOException {
    ProduceFrame frame = frame(partition, 1);
    long startNs = System.nanoTime();
    while (true) {
      for (int node : nodes) {
        try (AdminConnection connection = AdminConnection.open(cluster.node(node).address())) {
          OptionalLong offset = connection.produce(frame);
          if (offset.isPresent()) {
            return new Written(partition, node, offset.getAsLong());
          }
        }
      }
      pause(startNs);
    }
  }

  ProduceFrame frame(int partition, int records) {
    return frame(partition, Batch.of(records, ProduceRow.VALUE_BYTES, System.currentTimeMillis()));
  }

  ProduceFrame frame(int partition, Batch batch) {
    return ProduceFrame.of(id, List.of(partition), batch);
  }

  /** Writes a record after {@code first}, and fails unless so many records lie between them. */
  void requireAfter(Written first, long records, List<Integer> nodes) throws IOException {
    Written last = write(first.partition(), nodes);
    if (last.offset() <= first.offset() + records) {
      throw new IllegalStateException(
          "%d records were acknowledged between %s and %s".formatted(records, first, last));
    }
  }

  private static void pause(long startNs) {
    if (System.nanoTime() - startNs > PATIENCE.toNanos()) {
      throw new IllegalStateException("The cluster did not get ready in time");
    }
    LockSupport.parkNanos(PAUSE.toNanos());
  }
}
