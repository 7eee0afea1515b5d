package io.barnabas.console.cluster;

import static io.barnabas.observability.status.ClusterHealth.NO_CONTROLLER;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ClusterHealth.Quorum;
import io.barnabas.observability.status.PartitionFaults;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A cluster's health, as seen through ordinary client requests.
 *
 * @param unreachable brokers that the metadata lists but that do not respond
 * @param knowsMinIsr false if some topic's {@code min.insync.replicas} could not be read
 */
public record HealthReading(ClusterHealth health, Set<Integer> unreachable, boolean knowsMinIsr) {
  /**
   * Reads the cluster's health.
   *
   * @param timeoutMs how long to wait for a broker or the quorum to respond
   * @throws ClientException if no broker returns metadata
   */
  public static HealthReading of(Cluster cluster, int timeoutMs) {
    ClusterView view = cluster.describeAllTopics();
    BrokerProbe probe = BrokerProbe.of(cluster, view, timeoutMs);
    QuorumProbe quorum = QuorumProbe.of(probe);
    SortedSet<Integer> down = fenced(view, probe);
    if (quorum.state() == Quorum.LOST) {
      // Without a controller, unreachable brokers are never fenced.
      down.addAll(probe.unreachable());
    }
    Map<String, Integer> minIsr = minIsr(cluster, view, down);
    PartitionFaults.Tally tally =
        new PartitionFaults.Tally(down, topic -> Math.max(1, minIsr.getOrDefault(topic, 1)));
    Map<TopicPartition, PartitionMove> moving =
        minIsr.isEmpty() || quorum.state() != Quorum.AVAILABLE
            ? Map.of()
            : new ReassignmentAdmin(cluster).ongoingIfTold();
    for (TopicView topic : view.allTopics()) {
      for (PartitionView it : topic.partitions()) {
        PartitionMove move = moving.get(new TopicPartition(topic.name(), it.index()));
        int replicas = (move == null ? it.replicas() : move.origin()).size();
        tally.add(topic.name(), it.index(), it.leaderId(), replicas, it.inSyncReplicas());
      }
    }
    ClusterHealth health =
        new ClusterHealth(
            quorum.state(),
            probe.usesZooKeeper(),
            quorum.state() == Quorum.AVAILABLE ? quorum.leaderId() : NO_CONTROLLER,
            List.copyOf(down),
            quorum.votersDown(),
            tally.faults());
    return new HealthReading(health, probe.unreachable(), !minIsr.containsValue(0));
  }

  /**
   * Kafka before 4.0 does not list fenced brokers, so they are also inferred from replicas on
   * brokers that the metadata omits.
   */
  private static SortedSet<Integer> fenced(ClusterView view, BrokerProbe probe) {
    SortedSet<Integer> fenced = new TreeSet<>();
    view.allTopics().stream()
        .flatMap(topic -> topic.partitions().stream())
        .forEach(partition -> fenced.addAll(partition.replicas()));
    if (probe.listsFencedBrokers()) {
      DescribeClusterRequest request = new DescribeClusterRequest().includeFencedBrokers(true);
      probe.askSome(request, DescribeClusterResponse.class).stream()
          .flatMap(response -> response.brokers().stream())
          .filter(DescribeClusterBroker::isFenced)
          .forEach(broker -> fenced.add(broker.brokerId()));
    }
    fenced.removeAll(view.nodes().keySet());
    return fenced;
  }

  /**
   * The {@code min.insync.replicas} of each under-replicated topic; 0 if the topic's configs can't
   * be read.
   */
  private static Map<String, Integer> minIsr(Cluster cluster, ClusterView view, Set<Integer> down) {
    List<String> topics =
        view.allTopics().stream()
            .filter(topic -> topic.partitions().stream().anyMatch(it -> lacksReplicas(it, down)))
            .map(TopicView::name)
            .toList();
    try {
      return new ConfigAdmin(cluster).minIsrByTopic(topics);
    } catch (ClientException _) {
      return topics.stream().collect(Collectors.toMap(topic -> topic, _ -> 0));
    }
  }

  private static boolean lacksReplicas(PartitionView partition, Set<Integer> down) {
    return partition.inSyncReplicas().size() < partition.replicas().size()
        || partition.inSyncReplicas().stream().anyMatch(down::contains);
  }
}
