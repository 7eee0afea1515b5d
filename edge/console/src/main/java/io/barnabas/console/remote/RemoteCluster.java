package io.barnabas.console.remote;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.ClusterReading;
import io.barnabas.console.figures.BrokerTraffic;
import io.barnabas.console.figures.ClusterFigures;
import io.barnabas.console.figures.ConsoleMemory;
import io.barnabas.console.figures.ObservedCluster;
import io.barnabas.console.figures.Traffic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Observes a cluster as any client can. Its traffic is told by how the partitions grow, so bytes
 * are not known.
 */
public final class RemoteCluster implements ObservedCluster, AutoCloseable {
  private static final ClientProperties IMPATIENT =
      new ClientProperties(
          Map.of(
              "request.timeout.ms",
              "10000",
              "default.api.timeout.ms",
              "5000",
              "bootstrap.patience.ms",
              "0"));

  private final ClusterAddress address;
  private final Clients clients = new Clients(this::connect);
  private Map<TopicPartition, Long> ends = Map.of();
  private BrokerTraffic traffic = new BrokerTraffic(Map.of(), Traffic.NONE);
  private volatile ClusterView view = new ClusterView(null, -1, new TreeMap<>(), Map.of());
  private volatile String trouble = "";

  public RemoteCluster(ClusterAddress address) {
    this.address = address;
  }

  public ClusterAddress address() {
    return address;
  }

  /** Why the last sample failed; empty if it did not. */
  public String trouble() {
    return trouble;
  }

  @Override
  public Cluster connect() {
    ClientConfig config =
        ClientConfig.from(
            IMPATIENT.overriddenBy(address.settings().get().values()), "barnabas-console");
    return new Cluster(config, ClientLoop.start(config, ConsoleMemory.RESPONSE_BYTES));
  }

  @Override
  public synchronized BrokerTraffic traffic() {
    try {
      count(clients.ask(this::readEnds));
      trouble = "";
    } catch (RuntimeException e) {
      trouble = Objects.requireNonNullElse(e.getMessage(), e.toString());
    }
    return traffic;
  }

  private Map<TopicPartition, Long> readEnds(Cluster client) {
    view = client.describeAllTopics();
    Map<TopicPartition, Long> found = new HashMap<>();
    ClusterReading.offsets(client, view, OffsetSpec.LATEST)
        .forEach(
            (partition, outcome) -> {
              if (outcome instanceof Outcome.Answered<ListedOffset>(ListedOffset end)) {
                found.put(partition, end.offset());
              }
            });
    return found;
  }

  /** What came while the cluster was out of sight is left out: it would look like one burst. */
  private void count(Map<TopicPartition, Long> now) {
    Map<String, Traffic> topics = new HashMap<>(traffic.topics());
    topics.keySet().retainAll(view.topics().keySet());
    Traffic all = traffic.allTopics();
    for (var end : now.entrySet()) {
      long before =
          trouble.isEmpty() ? ends.getOrDefault(end.getKey(), end.getValue()) : end.getValue();
      Traffic growth = new Traffic(Math.max(0, end.getValue() - before), 0, 0, 0, 0, 0, 0);
      topics.merge(end.getKey().topic(), growth, Traffic::plus);
      all = view.existing(end.getKey().topic()).internal() ? all : all.plus(growth);
    }
    ends = now;
    traffic = new BrokerTraffic(topics, all);
  }

  /** A broker is gone if it has replicas and clients are not told of it, or if nobody answers. */
  @Override
  public ClusterFigures cluster() {
    ClusterView known = view;
    Set<Integer> there = trouble.isEmpty() ? known.nodes().keySet() : Set.of();
    List<PartitionView> partitions =
        known.allTopics().stream().flatMap(topic -> topic.partitions().stream()).toList();
    List<Integer> gone =
        partitions.stream()
            .flatMap(one -> one.replicas().stream())
            .distinct()
            .filter(id -> !there.contains(id))
            .sorted()
            .toList();
    int withoutLeader = (int) partitions.stream().filter(one -> !one.hasLeader()).count();
    return new ClusterFigures(
        Objects.requireNonNullElse(known.clusterId(), ""),
        false,
        there.size(),
        gone,
        known.topics().size(),
        partitions.size(),
        0,
        0,
        0,
        withoutLeader,
        0);
  }

  @Override
  public boolean hasGroups() {
    return trouble.isEmpty();
  }

  @Override
  public void close() {
    clients.close();
  }
}
