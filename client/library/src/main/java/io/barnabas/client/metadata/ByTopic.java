package io.barnabas.client.metadata;

import io.barnabas.client.TopicPartition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts between partitions and the per-topic lists in protocol messages. Topics are sorted by
 * name, and partitions keep their input order.
 *
 * <p>Internal: applications have no use for it.
 */
public final class ByTopic {
  private ByTopic() {}

  /** Builds one entry per topic from its name and partition indexes. */
  public static <T> List<T> indexes(
      Collection<TopicPartition> partitions, BiFunction<String, List<Integer>, T> topic) {
    Map<String, List<Integer>> byName = new TreeMap<>();
    partitions.forEach(it -> listOf(byName, it).add(it.partition()));
    return topics(byName, topic);
  }

  /** Builds one entry per partition from its value, and groups these into one entry per topic. */
  public static <V extends @Nullable Object, P, T> List<T> values(
      Map<TopicPartition, V> values,
      BiFunction<TopicPartition, V, P> partition,
      BiFunction<String, List<P>, T> topic) {
    Map<String, List<P>> byName = new TreeMap<>();
    values.forEach((it, value) -> listOf(byName, it).add(partition.apply(it, value)));
    return topics(byName, topic);
  }

  private static <P> List<P> listOf(Map<String, List<P>> byName, TopicPartition partition) {
    return byName.computeIfAbsent(partition.topic(), ignored -> new ArrayList<>());
  }

  /** Builds one entry per topic from partitions that are already grouped. */
  public static <P, T> List<T> topics(
      Map<String, List<P>> byName, BiFunction<String, List<P>, T> topic) {
    List<T> topics = new ArrayList<>(byName.size());
    byName.forEach((name, partitions) -> topics.add(topic.apply(name, partitions)));
    return topics;
  }

  /** Flattens a message's topic entries into partitions. */
  public static <T> List<TopicPartition> partitions(
      List<T> topics, Function<T, String> name, Function<T, List<Integer>> indexes) {
    return topics.stream()
        .flatMap(it -> indexes.apply(it).stream().map(i -> new TopicPartition(name.apply(it), i)))
        .toList();
  }
}
