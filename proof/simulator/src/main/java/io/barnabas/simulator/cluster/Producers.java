package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Runs writers as Kafka's clients do by default: they wait 30 s for a response. */
final class Producers {

  private final SimulatedCluster cluster;
  private final List<SimulatedPartition> partitions;
  private final List<Writer> writers;
  private final KnownLeaders leaders;

  /**
   * @param writers one for each partition, in their order
   */
  Producers(
      ClusterClients clients,
      SimulatedCluster cluster,
      List<SimulatedPartition> partitions,
      List<Writer> writers) {
    this.cluster = cluster;
    this.partitions = partitions;
    this.writers = writers;
    leaders = new KnownLeaders(clients, cluster.shape().brokers(), partitions.getFirst().topic());
  }

  void start() {
    for (SimulatedPartition partition : partitions) {
      Writer writer = writers.get(partition.index());
      writer.bePatient();
      writer.routeBy(() -> leaders.of(partition.index()));
      writer.start();
    }
    leaders.keepRefreshing();
  }

  /** All partitions, also those without a writer. */
  List<PartitionImage> images() {
    return cluster.image().topics().all().stream()
        .filter(
            it -> Set.of(partitions.getFirst().topic(), PlainProducer.TOPIC).contains(it.name()))
        .flatMap(it -> it.partitions().stream())
        .toList();
  }

  /**
   * Each partition's longest wait for an acknowledgement since the last call, the longest first.
   */
  List<Long> takeLongestWaitsMs() {
    return writers.stream()
        .map(it -> it.takeLongestWaitNs() / 1_000_000)
        .sorted(Comparator.reverseOrder())
        .toList();
  }
}
