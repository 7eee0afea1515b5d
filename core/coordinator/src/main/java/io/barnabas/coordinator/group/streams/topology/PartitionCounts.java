package io.barnabas.coordinator.group.streams.topology;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.TopicInfo;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the partition counts of a topology's internal topics. It follows the rules of Kafka
 * Streams, so that topics created under the classic protocol remain valid.
 */
final class PartitionCounts {
  private final Topology topology;
  private final TopicCatalog catalog;
  private final Map<String, Integer> needed = new TreeMap<>();
  private final Set<String> repartitionTopics = new HashSet<>();
  private final Set<String> fixed = new HashSet<>();
  private @Nullable String conflict;

  /** All source topics must exist. */
  PartitionCounts(Topology topology, TopicCatalog catalog) {
    this.topology = topology;
    this.catalog = catalog;
    countRepartitionTopics();
    for (Subtopology it : topology.subtopologies()) {
      it.copartitionGroups().forEach(group -> copartition(Topology.copartitioned(it, group)));
    }
    for (Subtopology it : topology.subtopologies()) {
      int tasks = tasksOf(it);
      it.stateChangelogTopics().forEach(changelog -> needed.put(changelog.name(), tasks));
    }
    topology.internalTopics().map(TopicInfo::name).forEach(this::compareWithExisting);
  }

  /** Returns why the existing topics don't match the topology, or null if they do. */
  @Nullable String conflict() {
    return conflict;
  }

  /** Returns a topic's partition count, or the count that it will be created with. */
  int of(String name) {
    TopicCatalog.Topic topic = catalog.find(name);
    return topic == null ? needed.getOrDefault(name, 0) : topic.partitionCount();
  }

  int tasksOf(Subtopology subtopology) {
    return Topology.inputsOf(subtopology)
        .mapToInt(this::of)
        .max()
        .orElseThrow(
            () ->
                Topology.invalid(
                    "subtopology " + subtopology.subtopologyId() + " has no source topic"));
  }

  /**
   * A repartition topic without a fixed partition count gets the largest count among the inputs of
   * the subtopology that writes it.
   */
  private void countRepartitionTopics() {
    Map<String, List<Subtopology>> readers = new HashMap<>();
    for (Subtopology it : topology.subtopologies()) {
      for (TopicInfo topic : it.repartitionSourceTopics()) {
        repartitionTopics.add(topic.name());
        readers.computeIfAbsent(topic.name(), _ -> new ArrayList<>()).add(it);
        if (topic.partitions() > 0) {
          fixed.add(topic.name());
          needed.put(topic.name(), topic.partitions());
        }
      }
    }
    Deque<Subtopology> open = new ArrayDeque<>(topology.subtopologies());
    while (!open.isEmpty()) {
      countSinks(open.remove()).forEach(sink -> open.addAll(readers.getOrDefault(sink, List.of())));
    }
    if (!needed.keySet().containsAll(repartitionTopics)) {
      throw Topology.invalid(
          "a repartition topic is never written, or only in a loop without a source topic");
    }
  }

  /**
   * Sets the partition counts of a subtopology's sink topics, and returns the topics that were
   * newly set.
   */
  private List<String> countSinks(Subtopology writer) {
    int widest =
        Topology.inputsOf(writer)
            .mapToInt(it -> repartitionTopics.contains(it) ? needed.getOrDefault(it, 0) : of(it))
            .max()
            .orElse(0);
    List<String> sinks =
        writer.repartitionSinkTopics().stream()
            .filter(it -> widest > 0 && !needed.containsKey(it))
            .toList();
    sinks.forEach(sink -> needed.put(sink, widest));
    return sinks;
  }

  /**
   * Source topics and fixed-size repartition topics must have equal partition counts. The other
   * repartition topics adopt that count.
   */
  private void copartition(SortedSet<String> names) {
    SortedMap<String, Integer> given = new TreeMap<>();
    names.stream()
        .filter(it -> fixed.contains(it) || !repartitionTopics.contains(it))
        .forEach(it -> given.put(it, of(it)));
    if (new HashSet<>(given.values()).size() > 1) {
      note("Topics that are joined must have the same number of partitions: " + given);
    }
    int count =
        (given.isEmpty() ? names : given.keySet()).stream().mapToInt(this::of).max().orElse(0);
    names.stream().filter(it -> !given.containsKey(it)).forEach(it -> needed.put(it, count));
  }

  private void compareWithExisting(String name) {
    int wanted = needed.getOrDefault(name, 0);
    if (of(name) != wanted) {
      note("Internal topic %s has %d partitions, but needs %d.".formatted(name, of(name), wanted));
    }
  }

  private void note(String found) {
    if (conflict == null) {
      conflict = found;
    }
  }
}
