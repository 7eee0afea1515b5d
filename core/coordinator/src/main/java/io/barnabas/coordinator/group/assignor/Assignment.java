package io.barnabas.coordinator.group.assignor;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Partitions of topics. Immutable, and always iterated over in the same order, so that the same
 * decision gives the same records.
 *
 * @param topics the partitions by the topic's id; no topic is without partitions
 */
public record Assignment(SortedMap<Uuid, SortedSet<Integer>> topics) {
  public static final Assignment EMPTY = new Assignment(Collections.emptySortedMap());

  /** A copy; topics without partitions are left out. */
  public static Assignment of(Map<Uuid, ? extends Set<Integer>> topics) {
    Builder builder = new Builder();
    topics.forEach((id, partitions) -> partitions.forEach(p -> builder.add(id, p)));
    return builder.build();
  }

  /** Reads the topics of a message. */
  public static <T> Assignment from(
      Collection<T> topics, Function<T, Uuid> id, Function<T, List<Integer>> partitions) {
    Builder builder = new Builder();
    topics.forEach(topic -> partitions.apply(topic).forEach(p -> builder.add(id.apply(topic), p)));
    return builder.build();
  }

  public static Builder builder() {
    return new Builder();
  }

  public boolean isEmpty() {
    return topics.isEmpty();
  }

  /** The partitions of a topic; empty when there are none. */
  public Set<Integer> partitions(Uuid topicId) {
    return topics.getOrDefault(topicId, Collections.emptySortedSet());
  }

  public boolean contains(Uuid topicId, int partition) {
    return partitions(topicId).contains(partition);
  }

  /** How many partitions there are, of all topics. */
  public int size() {
    int size = 0;
    for (Set<Integer> partitions : topics.values()) {
      size += partitions.size();
    }
    return size;
  }

  /** These and those. */
  public Assignment and(Assignment others) {
    return builder().addAll(this).addAll(others).build();
  }

  public Assignment filter(BiPredicate<Uuid, Integer> isKept) {
    Builder kept = new Builder();
    topics.forEach(
        (id, all) -> all.stream().filter(p -> isKept.test(id, p)).forEach(p -> kept.add(id, p)));
    return kept.build();
  }

  /** Makes the topics of a message. */
  public <T> List<T> map(BiFunction<Uuid, List<Integer>, T> topic) {
    return topics.entrySet().stream()
        .map(it -> topic.apply(it.getKey(), List.copyOf(it.getValue())))
        .toList();
  }

  /** Makes the topics of a message that names them. Those that are gone are left out. */
  public <T> List<T> map(TopicCatalog catalog, BiFunction<Topic, List<Integer>, T> topic) {
    List<T> named = new ArrayList<>();
    topics.forEach(
        (id, partitions) -> {
          Topic found = catalog.find(id);
          if (found != null) {
            named.add(topic.apply(found, List.copyOf(partitions)));
          }
        });
    return named;
  }

  /** An estimate of the heap that it takes. */
  public long heapBytes() {
    return 280L * topics.size() + 56L * size();
  }

  /** Gathers partitions in any order. */
  public static final class Builder {
    private final SortedMap<Uuid, SortedSet<Integer>> topics = new TreeMap<>();

    public Builder add(Uuid topicId, int partition) {
      topics.computeIfAbsent(topicId, id -> new TreeSet<>()).add(partition);
      return this;
    }

    public Builder addAll(Assignment others) {
      others.topics.forEach((id, partitions) -> partitions.forEach(p -> add(id, p)));
      return this;
    }

    /** What has been gathered; to be called once, and nothing added any more. */
    public Assignment build() {
      if (topics.isEmpty()) {
        return EMPTY;
      }
      topics.replaceAll((id, partitions) -> Collections.unmodifiableSortedSet(partitions));
      return new Assignment(Collections.unmodifiableSortedMap(topics));
    }
  }
}
