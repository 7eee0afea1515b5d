package io.barnabas.console.cluster;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedOffset;
import io.barnabas.client.admin.LogDir;
import io.barnabas.client.admin.LogDirAdmin;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks all brokers for the state of their partitions; what can't be told is -1. */
public final class ClusterReading {
  private static final long UNKNOWN = -1;

  private final Cluster cluster;
  private final ClusterView view;
  private final Map<Integer, List<LogDir>> logDirs = new HashMap<>();
  private final Map<TopicPartition, Long> leaderBytes = new HashMap<>();

  private ClusterReading(Cluster cluster, ClusterView view) {
    this.cluster = cluster;
    this.view = view;
  }

  public static ClusterState of(Cluster cluster) {
    ClusterReading reading = new ClusterReading(cluster, cluster.describeAllTopics());
    reading
        .view
        .nodes()
        .keySet()
        .forEach(it -> reading.readLogDirs(it, () -> new LogDirAdmin(cluster).describe(it)));
    return reading.read();
  }

  /** The cluster with only one topic, or none if that does not exist. Asks only its leaders. */
  public static ClusterState of(Cluster cluster, String topic) {
    ClusterReading reading =
        new ClusterReading(cluster, cluster.describeTopics(List.of(topic), false));
    Map<TopicPartition, PartitionView> partitions = reading.view.partitions();
    partitions.values().stream()
        .filter(PartitionView::hasLeader)
        .map(PartitionView::leaderId)
        .distinct()
        .forEach(
            it ->
                reading.readLogDirs(
                    it, () -> new LogDirAdmin(cluster).describe(it, partitions.keySet())));
    ClusterState state = reading.read();
    state.topics().values().removeIf(it -> it.partitions().isEmpty());
    return state;
  }

  private ClusterState read() {
    Map<TopicPartition, Outcome<ListedOffset>> starts = offsets(cluster, view, OffsetSpec.EARLIEST);
    Map<TopicPartition, Outcome<ListedOffset>> ends = offsets(cluster, view, OffsetSpec.LATEST);
    Map<TopicPartition, PartitionMove> moving = moves();
    SortedMap<String, TopicState> topics = new TreeMap<>();
    for (TopicView topic : view.allTopics()) {
      List<PartitionState> partitions =
          topic.partitions().stream()
              .map(
                  partition -> {
                    TopicPartition name = new TopicPartition(topic.name(), partition.index());
                    return stateOf(
                        partition,
                        moving.get(name),
                        offset(starts.get(name)),
                        offset(ends.get(name)),
                        leaderBytes.getOrDefault(name, UNKNOWN));
                  })
              .toList();
      topics.put(topic.name(), new TopicState(topic.name(), topic.internal(), partitions));
    }
    return new ClusterState(
        view.clusterId(), view.controllerId(), view.nodes().values(), topics, logDirs);
  }

  /** Asked only when it matters, since it takes a controller. */
  private Map<TopicPartition, PartitionMove> moves() {
    return view.allTopics().stream()
            .flatMap(it -> it.partitions().stream())
            .anyMatch(it -> it.inSyncReplicas().size() < it.replicas().size())
        ? new ReassignmentAdmin(cluster).ongoingIfTold()
        : Map.of();
  }

  /** A broker that is away tells nothing; its partitions are led by others, or by nobody. */
  private void readLogDirs(int broker, Supplier<List<LogDir>> describe) {
    try {
      List<LogDir> described = describe.get();
      logDirs.put(broker, described);
      for (LogDir directory : described) {
        for (LogDir.Replica replica : directory.replicas()) {
          if (!replica.isFuture() && leaderOf(replica.partition()) == broker) {
            leaderBytes.put(replica.partition(), replica.sizeBytes());
          }
        }
      }
    } catch (ClientException _) {
      logDirs.remove(broker);
    }
  }

  private int leaderOf(TopicPartition partition) {
    TopicView topic = view.topic(partition.topic());
    return topic == null || partition.partition() >= topic.partitions().size()
        ? -1
        : topic.partitions().get(partition.partition()).leaderId();
  }

  /** An offset of each partition that has a leader. */
  public static Map<TopicPartition, Outcome<ListedOffset>> offsets(
      Cluster cluster, ClusterView view, OffsetSpec specification) {
    Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
    for (TopicView topic : view.allTopics()) {
      for (PartitionView partition : topic.partitions()) {
        if (partition.hasLeader()) {
          wanted.put(new TopicPartition(topic.name(), partition.index()), specification);
        }
      }
    }
    return cluster.askLeaders(
        view,
        wanted.keySet(),
        OffsetLookup.question(wanted, false, cluster.config().requestTimeoutMs()));
  }

  private static long offset(@Nullable Outcome<ListedOffset> outcome) {
    return outcome instanceof Outcome.Answered<ListedOffset>(ListedOffset found)
        ? found.offset()
        : UNKNOWN;
  }

  private static PartitionState stateOf(
      PartitionView partition, @Nullable PartitionMove move, long start, long end, long bytes) {
    // As in Kafka, a replica that is still being added is not missed.
    List<Integer> replicas =
        move == null
            ? partition.replicas()
            : partition.replicas().stream()
                .filter(
                    it -> !move.adding().contains(it) || partition.inSyncReplicas().contains(it))
                .toList();
    return new PartitionState(
        partition.index(),
        partition.leaderId(),
        replicas,
        partition.inSyncReplicas(),
        start,
        end,
        bytes);
  }
}
