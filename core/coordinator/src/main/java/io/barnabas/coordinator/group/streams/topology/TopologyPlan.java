package io.barnabas.coordinator.group.streams.topology;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.TopicInfo;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.Status;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A topology resolved against the cluster's current topics. Must not be modified.
 *
 * @param obstacle why no task can be assigned; null when the plan is ready
 * @param partitions the partition counts by topic name
 * @param taskCounts the task counts by subtopology id; empty unless the plan is ready
 * @param missingTopics the internal topics to create
 */
public record TopologyPlan(
    Topology topology,
    @Nullable Status obstacle,
    Map<String, Integer> partitions,
    Map<String, Integer> taskCounts,
    List<CreatableTopic> missingTopics) {
  /**
   * Resolves a topology.
   *
   * @throws RefusedException STREAMS_INVALID_TOPOLOGY if it is invalid regardless of which topics
   *     exist
   */
  public static TopologyPlan of(Topology topology, TopicCatalog catalog) {
    List<String> missingSources =
        topology.subtopologies().stream()
            .flatMap(it -> it.sourceTopics().stream())
            .filter(it -> catalog.find(it) == null)
            .distinct()
            .sorted()
            .toList();
    if (!missingSources.isEmpty()) {
      return blocked(
          topology,
          StreamsStatus.MISSING_SOURCE_TOPICS.with(
              "Source topics " + String.join(", ", missingSources) + " are missing."),
          List.of());
    }
    PartitionCounts counts = new PartitionCounts(topology, catalog);
    if (counts.conflict() != null) {
      return blocked(
          topology,
          StreamsStatus.INCORRECTLY_PARTITIONED_TOPICS.with(counts.conflict()),
          List.of());
    }
    SortedMap<String, CreatableTopic> missing = new TreeMap<>();
    topology
        .internalTopics()
        .filter(it -> catalog.find(it.name()) == null)
        .forEach(it -> missing.put(it.name(), creatable(it, counts.of(it.name()))));
    if (!missing.isEmpty()) {
      return blocked(
          topology,
          StreamsStatus.MISSING_INTERNAL_TOPICS.with(
              "Internal topics are missing: " + String.join(", ", missing.keySet())),
          List.copyOf(missing.values()));
    }
    return new TopologyPlan(
        topology,
        null,
        topology.requiredTopics().stream().collect(Collectors.toMap(name -> name, counts::of)),
        topology.subtopologies().stream()
            .collect(Collectors.toMap(Subtopology::subtopologyId, counts::tasksOf, Math::max)),
        List.of());
  }

  private static TopologyPlan blocked(
      Topology topology, Status obstacle, List<CreatableTopic> missing) {
    return new TopologyPlan(topology, obstacle, Map.of(), Map.of(), missing);
  }

  private static CreatableTopic creatable(TopicInfo topic, int partitions) {
    return new CreatableTopic()
        .name(topic.name())
        .numPartitions(partitions)
        .replicationFactor(topic.replicationFactor() == 0 ? -1 : topic.replicationFactor())
        .configs(
            topic.topicConfigs().stream()
                .map(it -> new CreatableTopicConfig().name(it.key()).value(it.value()))
                .toList());
  }

  public boolean isReady() {
    return obstacle == null;
  }

  public boolean hasTask(String subtopologyId, int partition) {
    return partition >= 0 && partition < taskCounts.getOrDefault(subtopologyId, 0);
  }

  public long taskCount() {
    return taskCounts.values().stream().mapToLong(it -> it).sum();
  }
}
