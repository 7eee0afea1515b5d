package io.barnabas.client.consume;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Unmodifiable copies without nulls, in linear time. {@code Set.copyOf} and {@code Map.copyOf}
 * probe linearly, which is quadratic on the dense hash codes of partitions.
 */
final class PartitionCopies {
  private PartitionCopies() {}

  static <P> Set<P> of(Collection<P> partitions) {
    Set<P> copy = HashSet.newHashSet(partitions.size());
    partitions.forEach(partition -> copy.add(requireNonNull(partition)));
    return Collections.unmodifiableSet(copy);
  }

  static <P, V> Map<P, V> of(Map<P, V> byPartition) {
    Map<P, V> copy = HashMap.newHashMap(byPartition.size());
    byPartition.forEach((key, value) -> copy.put(requireNonNull(key), requireNonNull(value)));
    return Collections.unmodifiableMap(copy);
  }
}
