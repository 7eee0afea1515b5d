package io.barnabas.console.remote;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.OffsetGrowth;
import io.barnabas.environment.Defects;
import io.barnabas.observability.status.BrokerTraffic;
import io.barnabas.observability.status.ClusterFigures;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.observability.status.ObservedCluster;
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
  private final OffsetGrowth growth = new OffsetGrowth();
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
    ClientProperties settings = IMPATIENT.overriddenBy(address.settings().values());
    ClientConfig config = ClientConfig.from(settings, "barnabas-console");
    Cluster cluster = new Cluster(config, ClientLoop.start(config, ConsoleMemory.RESPONSE_BYTES));
    cluster.brokers().connections().configure(settings);
    return cluster;
  }

  @Override
  public BrokerTraffic traffic() {
    return sample().traffic();
  }

  /** See {@link OffsetGrowth#isIdle}. */
  public boolean isIdle() {
    return growth.isIdle();
  }

  /** Takes a sample that says what of it is not known. */
  public synchronized OffsetGrowth.Sample sample() {
    try {
      view = growth.sample(clients);
      trouble = "";
    } catch (RuntimeException e) {
      Defects.check(e);
      trouble = Objects.requireNonNullElse(e.getMessage(), e.toString());
    }
    return growth.last();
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
