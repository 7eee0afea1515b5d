package io.barnabas.metadata.controller;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.StateMemory;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a request from giving a broker more replicas than it has memory for. Brokers don't report
 * their heap, so unless {@code max.broker.partitions} is set, they are assumed to have the
 * controller's heap size and the same amount of other state.
 */
public final class PartitionLimit {
  /** The heap for a non-empty replica and its metadata, as measured by the scale benchmark. */
  public static final int REPLICA_BYTES = 5_120;

  /**
   * Also covers the replica's entries in backup packs and restore points, as measured by the
   * backup-heap benchmark.
   */
  public static final int BACKED_UP_REPLICA_BYTES = 2 * REPLICA_BYTES;

  /** Exempt from the limit, because groups and transactions must also work on a full broker. */
  private static final Set<String> EXEMPT = Set.of("__consumer_offsets", "__transaction_state");

  private final ClusterImage image;
  private final long maxReplicas;
  private final Map<Integer, Integer> added = new HashMap<>();
  private @Nullable Map<Integer, Integer> existing;

  PartitionLimit(ClusterImage image, long maxReplicas) {
    this.image = image;
    this.maxReplicas = maxReplicas;
  }

  /** Returns a broker's replica limit, assuming that it holds no other state. */
  public static long of(BrokerConfig config, ResourceBudget budget) {
    return of(config, budget, new StateMemory(budget));
  }

  static long of(BrokerConfig config, ResourceBudget budget, StateMemory memory) {
    if (config.maxBrokerPartitions() > 0) {
      return config.maxBrokerPartitions();
    }
    // A dedicated controller usually has less memory than its brokers, hence the doubling. It can't
    // see their usage, so it counts only the share reserved for partitions.
    return config.cluster().isBroker()
        ? heldBy(memory, replicaBytes(config))
        : budget.of(Share.PARTITIONS) / replicaBytes(config) * 2;
  }

  /** Returns the estimated heap per replica. */
  public static int replicaBytes(BrokerConfig config) {
    return config.backup().isEnabled() ? BACKED_UP_REPLICA_BYTES : REPLICA_BYTES;
  }

  /** Returns how many replicas fit in a broker's budget, assuming no other state. */
  public static long heldBy(ResourceBudget budget, BrokerConfig config) {
    return heldBy(new StateMemory(budget), replicaBytes(config));
  }

  private static long heldBy(StateMemory memory, int replicaBytes) {
    return memory.of(StateMemory.Kind.PARTITIONS).limitBytes() / replicaBytes;
  }

  /** Returns the highest replica count of any broker. */
  int mostReplicas() {
    return existing().values().stream().mapToInt(it -> it).max().orElse(0);
  }

  static boolean isExempt(String topic) {
    return EXEMPT.contains(topic);
  }

  /**
   * Counts new replicas.
   *
   * @throws RefusedException if a broker has no room for them
   */
  void add(String topic, List<List<Integer>> assignment) {
    Map<Integer, Integer> wanted = new TreeMap<>();
    assignment.forEach(replicas -> count(replicas, wanted));
    if (!isExempt(topic)) {
      wanted.forEach((broker, count) -> check(broker, count + added.getOrDefault(broker, 0)));
    }
    wanted.forEach((broker, count) -> added.merge(broker, count, Integer::sum));
  }

  private void check(int broker, int more) {
    if (image.topics().partitionCount() + more <= maxReplicas) {
      return;
    }
    int total = existing().getOrDefault(broker, 0) + more;
    if (total > maxReplicas) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "Broker %d would have %d partitions, and the limit is %d. Delete topics, add brokers or memory, or set max.broker.partitions."
              .formatted(broker, total, maxReplicas));
    }
  }

  private Map<Integer, Integer> existing() {
    if (existing == null) {
      Map<Integer, Integer> counts = new HashMap<>();
      for (TopicImage topic : image.topics().all()) {
        topic.partitions().forEach(partition -> count(partition.replicas(), counts));
      }
      existing = counts;
    }
    return existing;
  }

  private static void count(List<Integer> replicas, Map<Integer, Integer> counts) {
    replicas.forEach(broker -> counts.merge(broker, 1, Integer::sum));
  }
}
