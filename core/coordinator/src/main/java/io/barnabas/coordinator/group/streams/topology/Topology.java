package io.barnabas.coordinator.group.streams.topology;

import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.CopartitionGroup;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.TopicConfig;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.TopicInfo;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored topology of a streams group. Must not be modified.
 *
 * @param subtopologies sorted by id, with numeric ids in numeric order
 */
public record Topology(int epoch, List<Subtopology> subtopologies) {

  private static final Comparator<String> ID_ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  public static final Topology NONE = new Topology(-1, List.of());

  public Topology {
    subtopologies =
        subtopologies.stream()
            .sorted(Comparator.comparing(Subtopology::subtopologyId, ID_ORDER))
            .toList();
  }

  /**
   * Validates and converts the topology sent by a joining member.
   *
   * @throws RefusedException INVALID_REQUEST, STREAMS_INVALID_TOPOLOGY
   */
  public static Topology of(StreamsGroupHeartbeatRequest.Topology sent) {
    Topology topology =
        new Topology(
            sent.epoch(), sent.subtopologies().stream().map(Topology::subtopology).toList());
    topology.subtopologies.forEach(Topology::validate);
    if (topology.subtopologies.stream().map(Subtopology::subtopologyId).distinct().count()
        < topology.subtopologies.size()) {
      throw invalid("two subtopologies have the same id");
    }
    return topology;
  }

  private static Subtopology subtopology(StreamsGroupHeartbeatRequest.Subtopology sent) {
    return new Subtopology()
        .subtopologyId(sent.subtopologyId())
        .sourceTopics(sent.sourceTopics())
        .sourceTopicRegex(sent.sourceTopicRegex())
        .repartitionSinkTopics(sent.repartitionSinkTopics())
        .repartitionSourceTopics(
            sent.repartitionSourceTopics().stream().map(Topology::topic).toList())
        .stateChangelogTopics(sent.stateChangelogTopics().stream().map(Topology::topic).toList())
        .copartitionGroups(
            sent.copartitionGroups().stream()
                .map(
                    it ->
                        new CopartitionGroup()
                            .sourceTopics(it.sourceTopics())
                            .sourceTopicRegex(it.sourceTopicRegex())
                            .repartitionSourceTopics(it.repartitionSourceTopics()))
                .toList());
  }

  private static TopicInfo topic(StreamsGroupHeartbeatRequest.TopicInfo sent) {
    return new TopicInfo()
        .name(sent.name())
        .partitions(sent.partitions())
        .replicationFactor(sent.replicationFactor())
        .topicConfigs(
            sent.topicConfigs().stream()
                .map(it -> new TopicConfig().key(it.key()).value(it.value()))
                .toList());
  }

  private static void validate(Subtopology subtopology) {
    if (!subtopology.sourceTopicRegex().isEmpty()) {
      throw RefusedException.invalidRequest(
          "source topics can't be given as patterns with group.protocol=streams");
    }
    for (TopicInfo changelog : subtopology.stateChangelogTopics()) {
      if (changelog.partitions() != 0) {
        throw invalid("changelog topic " + changelog.name() + " must not have a partition count");
      }
    }
    if (subtopology.repartitionSourceTopics().stream().anyMatch(it -> it.partitions() < 0)) {
      throw invalid("a repartition topic has a negative partition count");
    }
    subtopology.copartitionGroups().forEach(group -> copartitioned(subtopology, group));
  }

  /** Resolves a copartition group's topic indexes to names. */
  static SortedSet<String> copartitioned(Subtopology subtopology, CopartitionGroup group) {
    SortedSet<String> names = new TreeSet<>();
    group.sourceTopics().forEach(index -> names.add(at(subtopology.sourceTopics(), index)));
    group
        .repartitionSourceTopics()
        .forEach(index -> names.add(at(subtopology.repartitionSourceTopics(), index).name()));
    return names;
  }

  private static <T> T at(List<T> topics, int index) {
    if (index < 0 || index >= topics.size()) {
      throw invalid("a copartition group names topic " + index + " of " + topics.size());
    }
    return topics.get(index);
  }

  static RefusedException invalid(String why) {
    return new RefusedException(ErrorCode.STREAMS_INVALID_TOPOLOGY, why);
  }

  /** Compares topologies ignoring list order, because clients build the lists from sets. */
  public boolean isEquivalentTo(Topology other) {
    return epoch == other.epoch && unordered().equals(other.unordered());
  }

  private List<List<?>> unordered() {
    return subtopologies.stream()
        .<List<?>>map(
            it ->
                List.of(
                    it.subtopologyId(),
                    Set.copyOf(it.sourceTopics()),
                    Set.copyOf(it.sourceTopicRegex()),
                    Set.copyOf(it.repartitionSinkTopics()),
                    unordered(it.repartitionSourceTopics()),
                    unordered(it.stateChangelogTopics()),
                    it.copartitionGroups().stream()
                        .map(group -> copartitioned(it, group))
                        .collect(Collectors.toSet())))
        .toList();
  }

  private static Set<List<?>> unordered(List<TopicInfo> topics) {
    return topics.stream()
        .<List<?>>map(
            it ->
                List.of(
                    it.name(),
                    it.partitions(),
                    it.replicationFactor(),
                    Set.copyOf(Objects.requireNonNullElse(it.topicConfigs(), List.of()))))
        .collect(Collectors.toSet());
  }

  public StreamsGroupTopologyValue toRecord() {
    return new StreamsGroupTopologyValue().epoch(epoch).subtopologies(subtopologies);
  }

  /** The topics that a subtopology reads. */
  public static Stream<String> inputsOf(Subtopology subtopology) {
    return Stream.concat(
        subtopology.sourceTopics().stream(),
        subtopology.repartitionSourceTopics().stream().map(TopicInfo::name));
  }

  /** The id of the subtopology that reads a topic; null when none does. */
  public @Nullable String readerOf(String topic) {
    return subtopologies.stream()
        .filter(it -> inputsOf(it).anyMatch(topic::equals))
        .map(Subtopology::subtopologyId)
        .findFirst()
        .orElse(null);
  }

  /** Returns the repartition and changelog topics, which the coordinator creates. */
  Stream<TopicInfo> internalTopics() {
    return subtopologies.stream()
        .flatMap(
            it ->
                Stream.concat(
                    it.repartitionSourceTopics().stream(), it.stateChangelogTopics().stream()));
  }

  /** The topics that must exist before tasks are assigned. */
  public SortedSet<String> requiredTopics() {
    return Stream.concat(
            subtopologies.stream().flatMap(it -> it.sourceTopics().stream()),
            internalTopics().map(TopicInfo::name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Includes the size of the topology's {@link TopologyPlan}. */
  public long heapBytes() {
    long bytes = internalTopics().mapToLong(Topology::heapBytes).sum();
    for (Subtopology it : subtopologies) {
      bytes +=
          400
              + HeapAccount.bytesOf(it.subtopologyId())
              + HeapAccount.bytesOfNames(it.sourceTopics())
              + HeapAccount.bytesOfNames(it.repartitionSinkTopics());
      for (CopartitionGroup group : it.copartitionGroups()) {
        bytes +=
            160
                + 20L
                    * (group.sourceTopics().size()
                        + group.sourceTopicRegex().size()
                        + group.repartitionSourceTopics().size());
      }
    }
    return bytes;
  }

  private static long heapBytes(TopicInfo topic) {
    return 240
        + HeapAccount.bytesOf(topic.name())
        + topic.topicConfigs().stream()
            .mapToLong(it -> 64 + HeapAccount.bytesOf(it.key()) + HeapAccount.bytesOf(it.value()))
            .sum();
  }
}
