package io.barnabas.console.operations;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.LogDir;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.PartitionState;
import io.barnabas.console.cluster.TopicState;
import io.barnabas.console.web.BadRequestException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Lists, starts and cancels partition reassignments. */
final class Reassignments {
  private static final long UNKNOWN = -1;

  private Reassignments() {}

  /**
   * An ongoing reassignment.
   *
   * @param leaderBytes how much each new replica has to copy, -1 if unknown
   */
  record Reassignment(
      String topic,
      int partition,
      List<Integer> from,
      List<Integer> to,
      long leaderBytes,
      List<NewReplica> adding) {}

  /**
   * A replica that is being added.
   *
   * @param bytes the bytes copied so far, -1 if the broker does not report them
   */
  record NewReplica(int broker, long bytes, boolean isInSync) {}

  /** Returns the ongoing reassignments of the topics in {@code state}. */
  static List<Reassignment> of(Map<TopicPartition, PartitionMove> ongoing, ClusterState state) {
    Map<Integer, Map<TopicPartition, Long>> sizes = new HashMap<>();
    state
        .logDirs()
        .forEach(
            (broker, directories) -> sizes.put(broker, sizesOf(directories, ongoing.keySet())));
    List<Reassignment> found = new ArrayList<>();
    ongoing.forEach(
        (partition, move) -> {
          TopicState topic = state.topics().get(partition.topic());
          if (topic != null && partition.partition() < topic.partitions().size()) {
            PartitionState now = topic.partitions().get(partition.partition());
            List<NewReplica> adding =
                move.adding().stream()
                    .map(
                        broker ->
                            new NewReplica(
                                broker,
                                sizes
                                    .getOrDefault(broker, Map.of())
                                    .getOrDefault(partition, UNKNOWN),
                                now.inSync().contains(broker)))
                    .toList();
            found.add(
                new Reassignment(
                    partition.topic(),
                    partition.partition(),
                    move.origin(),
                    move.goal(),
                    now.bytes(),
                    adding));
          }
        });
    return found;
  }

  private static Map<TopicPartition, Long> sizesOf(
      List<LogDir> directories, Set<TopicPartition> wanted) {
    return directories.stream()
        .flatMap(directory -> directory.replicas().stream())
        .filter(replica -> !replica.isFuture() && wanted.contains(replica.partition()))
        .collect(Collectors.toMap(LogDir.Replica::partition, LogDir.Replica::sizeBytes, Math::max));
  }

  /** A partition's target replicas, with the preferred leader first. */
  record Target(List<Integer> replicas) {
    Target {
      if (replicas == null || replicas.isEmpty() || replicas.stream().anyMatch(Objects::isNull)) {
        throw new BadRequestException("the field replicas must be a non-empty list of broker ids");
      }
    }
  }

  static void start(Cluster cluster, TopicPartition partition, Target target) {
    requireNone(new ReassignmentAdmin(cluster).begin(Map.of(partition, target.replicas())));
  }

  static void cancel(Cluster cluster, TopicPartition partition) {
    requireNone(new ReassignmentAdmin(cluster).cancel(List.of(partition)));
  }

  static void cancelTopic(Cluster cluster, String topic) {
    ReassignmentAdmin admin = new ReassignmentAdmin(cluster);
    requireNone(
        admin.cancel(
            admin.ongoing().keySet().stream().filter(it -> it.topic().equals(topic)).toList()));
  }

  private static void requireNone(SortedMap<TopicPartition, ClientException> failures) {
    if (!failures.isEmpty()) {
      throw failures.firstEntry().getValue();
    }
  }
}
