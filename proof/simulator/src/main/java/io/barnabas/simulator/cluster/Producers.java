package io.barnabas.simulator.cluster;

import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.simulated.SeededRandomness;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs writers as Kafka's clients do by default: they wait 30 s for a response, and know of leaders
 * only what some broker has told them.
 */
final class Producers {
  private static final long REFRESH_NS = 100_000_000;

  private final ClusterClients clients;
  private final SimulatedCluster cluster;
  private final List<SimulatedPartition> partitions;
  private final List<Writer> writers;
  private final ClusterClients.Connections connections;
  private final SeededRandomness chance;
  private final Map<Integer, MetadataResponsePartition> known = new HashMap<>();

  /**
   * @param writers one for each partition, in their order
   */
  Producers(
      ClusterClients clients,
      SimulatedCluster cluster,
      List<SimulatedPartition> partitions,
      List<Writer> writers) {
    this.clients = clients;
    this.cluster = cluster;
    this.partitions = partitions;
    this.writers = writers;
    connections = clients.newConnections();
    chance = clients.newChance();
  }

  void start() {
    for (SimulatedPartition partition : partitions) {
      Writer writer = writers.get(partition.index());
      writer.bePatient();
      writer.routeBy(
          () ->
              Optional.ofNullable(known.get(partition.index()))
                  .map(MetadataResponsePartition::leaderId)
                  .orElse(-1));
      writer.start();
    }
    refresh();
  }

  private void refresh() {
    var topic = new MetadataRequestTopic().name(partitions.getFirst().topic());
    connections
        .to(1 + chance.nextInt(cluster.shape().brokers()))
        .ask(
            12,
            new MetadataRequest().topics(List.of(topic)),
            MetadataResponse.class,
            this::learn,
            () -> {});
    clients.later(REFRESH_NS, this::refresh);
  }

  private void learn(MetadataResponse response) {
    for (MetadataResponsePartition told : response.topics().getFirst().partitions()) {
      known.merge(
          told.partitionIndex(),
          told,
          (old, _) -> told.leaderEpoch() >= old.leaderEpoch() ? told : old);
    }
  }

  /** All of the topic's partitions, also those without a writer. */
  List<PartitionImage> images() {
    return cluster.topic(partitions.getFirst().topic()).partitions();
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
