package io.barnabas.simulator.cluster;

import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.simulated.SeededRandomness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A client's metadata of one topic: it knows of leaders only what some broker has told it. */
final class KnownLeaders {
  private static final long REFRESH_NS = 100_000_000;

  private final ClusterClients clients;
  private final int brokers;
  private final String topic;
  private final ClusterClients.Connections connections;
  private final SeededRandomness chance;
  private final Map<Integer, MetadataResponsePartition> known = new HashMap<>();

  KnownLeaders(ClusterClients clients, int brokers, String topic) {
    this.clients = clients;
    this.brokers = brokers;
    this.topic = topic;
    connections = clients.newConnections();
    chance = clients.newChance();
  }

  /** -1 if none is known. */
  int of(int partition) {
    MetadataResponsePartition told = known.get(partition);
    return told == null ? -1 : told.leaderId();
  }

  void keepRefreshing() {
    connections
        .to(1 + chance.nextInt(brokers))
        .ask(
            12,
            new MetadataRequest().topics(List.of(new MetadataRequestTopic().name(topic))),
            MetadataResponse.class,
            this::learn,
            () -> {});
    clients.later(REFRESH_NS, this::keepRefreshing);
  }

  private void learn(MetadataResponse response) {
    for (MetadataResponsePartition told : response.topics().getFirst().partitions()) {
      known.merge(
          told.partitionIndex(),
          told,
          (old, _) -> told.leaderEpoch() >= old.leaderEpoch() ? told : old);
    }
  }
}
