package io.barnabas.console.alert;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.cluster.BrokerProbe;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.HealthReading;
import io.barnabas.console.cluster.QuorumProbe;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ClusterHealth.Quorum;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.ObservedNode;
import io.barnabas.observability.status.PartitionFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds a lost quorum, nodes that are down, and partitions that lack a leader or replicas. */
record ClusterCheck(ObservedCluster cluster, Clients clients) {
  private static final int TIMEOUT_MS = 3_000;

  /**
   * @throws ClientException if the cluster is remote and none of its brokers responds
   */
  ClusterHealth read() {
    return cluster instanceof ObservedNode node ? ofOwn(node) : clients.ask(ClusterCheck::ofOther);
  }

  private static ClusterHealth ofOther(Cluster client) {
    HealthReading reading = HealthReading.of(client, TIMEOUT_MS);
    ClusterHealth it = reading.health();
    List<Integer> down =
        Stream.concat(it.brokersDown().stream(), reading.unreachable().stream())
            .distinct()
            .toList();
    return new ClusterHealth(
        it.quorum(),
        it.usesZooKeeper(),
        it.controllerId(),
        down,
        it.controllersDown(),
        it.partitions());
  }

  /**
   * Relies on this node's own metadata. Other nodes are probed only for what the metadata can't
   * show.
   */
  private ClusterHealth ofOwn(ObservedNode node) {
    ClusterHealth known = node.health(Set.of());
    try {
      if (!node.isBroker()) {
        return known;
      }
      if (known.quorum() == Quorum.LOST) {
        // Without a controller no broker is fenced, so the metadata still shows dead brokers as
        // leaders.
        return node.health(clients.ask(client -> probe(client).unreachable()));
      }
      return known.usesZooKeeper() || node.controllers() < 2
          ? known
          : known.withControllersDown(
              clients.ask(client -> QuorumProbe.of(probe(client))).votersDown());
    } catch (ClientException _) {
      return known;
    }
  }

  private static BrokerProbe probe(Cluster client) {
    client.refresh();
    return BrokerProbe.of(client, client.view(), TIMEOUT_MS);
  }

  static List<Finding> findings(ClusterHealth health) {
    List<Finding> found = new ArrayList<>();
    if (health.quorum() == Quorum.LOST) {
      String store = health.usesZooKeeper() ? Finding.ZOOKEEPER : "";
      found.add(new Finding(Kind.QUORUM_LOST, "", 0, 0, store));
    }
    health.brokersDown().forEach(id -> found.add(Finding.of(Kind.BROKER_GONE, "" + id, 0)));
    health.controllersDown().stream()
        .filter(id -> !health.brokersDown().contains(id))
        .forEach(id -> found.add(Finding.of(Kind.CONTROLLER_DOWN, "" + id, 0)));
    add(found, Kind.WITHOUT_LEADER, health.partitions().offline());
    add(found, Kind.UNDER_MIN_ISR, health.partitions().underMinIsr());
    add(found, Kind.UNDER_REPLICATED, health.partitions().underReplicated());
    return found;
  }

  /**
   * Omits the partition names, because a user who sees alerts may not be authorized for every
   * topic.
   */
  private static void add(List<Finding> found, Kind kind, PartitionFaults.Affected partitions) {
    if (partitions.count() > 0) {
      found.add(Finding.of(kind, "", partitions.count()));
    }
  }

  /**
   * Whether a finding counts as resolved when this sample lacks it. Without a quorum the metadata
   * is stale, so broker and partition findings stay open.
   */
  static boolean checks(ClusterHealth health, Finding finding) {
    return switch (finding.kind()) {
      case CLUSTER_UNREACHABLE -> true;
      case QUORUM_LOST -> health.quorum() == Quorum.AVAILABLE;
      case BROKER_GONE, CONTROLLER_DOWN, WITHOUT_LEADER, UNDER_MIN_ISR, UNDER_REPLICATED ->
          health.quorum() != Quorum.LOST;
      default -> false;
    };
  }
}
