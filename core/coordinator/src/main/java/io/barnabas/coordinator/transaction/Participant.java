package io.barnabas.coordinator.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** A partition that takes part in a transaction. */
public record Participant(String topic, int partition) implements Comparable<Participant> {
  private static final Comparator<Participant> ORDER =
      Comparator.comparing(Participant::topic).thenComparingInt(Participant::partition);

  /** Makes the topics of a message, in the order of names and partitions. */
  static <T> List<T> byTopic(Set<Participant> all, BiFunction<String, List<Integer>, T> topic) {
    Map<String, List<Integer>> byName = new TreeMap<>();
    for (Participant it : new TreeSet<>(all)) {
      byName.computeIfAbsent(it.topic, _ -> new ArrayList<>()).add(it.partition);
    }
    return byName.entrySet().stream().map(it -> topic.apply(it.getKey(), it.getValue())).toList();
  }

  @Override
  public int compareTo(Participant other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return topic + "-" + partition;
  }
}
