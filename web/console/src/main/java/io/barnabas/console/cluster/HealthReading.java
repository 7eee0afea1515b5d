package io.barnabas.console.cluster;

import static io.barnabas.console.figures.ClusterHealth.NO_CONTROLLER;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.console.figures.ClusterHealth;
import io.barnabas.console.figures.ClusterHealth.Quorum;
import io.barnabas.console.figures.PartitionFaults;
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
 * A cluster's faults as any client can find them.
 *
 * @param unreachable brokers that the metadata lists and that do not respond
 * @param knowsMinIsr false where {@code min.insync.replicas} of a topic could not be read
 */
public record HealthReading(ClusterHealth health, Set<Integer> unreachable, boolean knowsMinIsr) {
  /**
   * Reads them.
   *
   * @param timeoutMs after which a broker or the quorum counts as not responding
   * @throws ClientException if no broker gives its metadata
   */
  public static HealthReading of(Cluster cluster, int timeoutMs) {
    ClusterView view = cluster.describeAllTopics();
    BrokerProbe probe = BrokerProbe.of(cluster, view, timeoutMs);
    QuorumProbe quorum = QuorumProbe.of(probe);
    SortedSet<Integer> down = fenced(view, probe);
    if (quorum.state() == Quorum.LOST) {
      // No controller is there to fence them.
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

  /** Brokers before Kafka 4.0 list no fenced ones; those show as replicas on no known broker. */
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

  /** Of the topics that lack replicas; 0 for one whose configs can't be read. */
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
