package io.barnabas.client.metadata;

import io.barnabas.client.TopicPartition;
import io.barnabas.environment.Internal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Converts partitions to and from the lists of topics that messages have. Topics are written in the
 * order of their names, and partitions in the order they come in.
 *
 * <p>Internal: applications have no use for it.
 */
@Internal
public final class ByTopic {
  private ByTopic() {}

  /** Makes each topic of its name and its partitions' indexes. */
  public static <T> List<T> indexes(
      Collection<TopicPartition> partitions, BiFunction<String, List<Integer>, T> topic) {
    Map<String, List<Integer>> byName = new TreeMap<>();
    partitions.forEach(it -> listOf(byName, it).add(it.partition()));
    return topics(byName, topic);
  }

  /** Makes each partition of its value, and each topic of its name and those partitions. */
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

  /** Makes each topic of partitions that are grouped already. */
  public static <P, T> List<T> topics(
      Map<String, List<P>> byName, BiFunction<String, List<P>, T> topic) {
    List<T> topics = new ArrayList<>(byName.size());
    byName.forEach((name, partitions) -> topics.add(topic.apply(name, partitions)));
    return topics;
  }

  /** The partitions of a message's topics. */
  public static <T> List<TopicPartition> partitions(
      List<T> topics, Function<T, String> name, Function<T, List<Integer>> indexes) {
    return topics.stream()
        .flatMap(it -> indexes.apply(it).stream().map(i -> new TopicPartition(name.apply(it), i)))
        .toList();
  }
}
