package io.barnabas.simulator.cluster;

import io.barnabas.simulator.Violation;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.SeenBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the files of all replicas of a partition, whose brokers have stopped, and compares them.
 */
record ReplicaAudit(SimulatedPartition partition, SimulatedCluster cluster) {
  private static final String SEGMENT_SUFFIX = ".log";

  void run() {
    List<Integer> replicas = partition.image().replicas();
    List<SeenBatch> first = batchesOn(replicas.getFirst());
    for (int replica : replicas) {
      List<SeenBatch> batches = batchesOn(replica);
      if (!batches.equals(first)) {
        throw new Violation(
            "%s on broker %d is not as on broker %d: %s"
                .formatted(partition, replica, replicas.getFirst(), difference(first, batches)));
      }
    }
    requireNoOther(replicas);
    long endOffset = first.isEmpty() ? 0 : first.getLast().lastOffset() + 1;
    partition.history().readWhole(0, first, endOffset);
  }

  private void requireNoOther(List<Integer> replicas) {
    for (int broker = 1; broker <= cluster.brokers().size(); broker++) {
      if (!replicas.contains(broker) && !batchesOn(broker).isEmpty()) {
        throw new Violation(
            "%s is still on broker %d, and was given to %s".formatted(partition, broker, replicas));
      }
    }
  }

  List<SeenBatch> batchesOn(int brokerId) {
    ClusterNode node = cluster.broker(brokerId);
    List<SeenBatch> batches = new ArrayList<>();
    for (Path directory : ClusterNode.DIRECTORIES) {
      node.volume()
          .sureFiles(directory.resolve(partition.toString()))
          .forEach(
              (name, content) -> {
                if (name.endsWith(SEGMENT_SUFFIX)) {
                  batches.addAll(BatchFormat.decode(ByteBuffer.wrap(content)));
                }
              });
    }
    return batches;
  }

  private static String difference(List<SeenBatch> one, List<SeenBatch> other) {
    int at = 0;
    while (at < one.size() && at < other.size() && one.get(at).equals(other.get(at))) {
      at++;
    }
    return "%s, and %s there"
        .formatted(
            at < other.size() ? other.get(at) : "the end at " + at,
            at < one.size() ? one.get(at) : "the end at " + at);
  }
}
