package io.barnabas.broker.storage;

import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.LogDirectory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Maps partitions to the directories that have a folder of them: one, if nothing went wrong. */
final class Placement {
  private final Map<TopicPartition, List<LogDirectory>> directoriesOf = new HashMap<>();
  private final Map<LogDirectory, Integer> partitionCounts = new HashMap<>();

  /** A move renames the folder before it is reported here. */
  private final Map<TopicPartition, Set<LogDirectory>> moveTargets = new HashMap<>();

  private long additions;

  /** Goes up whenever a partition gets a place. */
  long additions() {
    return additions;
  }

  void add(TopicPartition partition, LogDirectory directory) {
    additions++;
    moveTargets.computeIfPresent(
        partition, (_, all) -> all.remove(directory) && all.isEmpty() ? null : all);
    List<LogDirectory> before = directoriesOf.get(partition);
    if (before == null) {
      directoriesOf.put(partition, List.of(directory));
    } else {
      List<LogDirectory> both = new ArrayList<>(before);
      both.add(directory);
      directoriesOf.put(partition, List.copyOf(both));
    }
    partitionCounts.merge(directory, 1, Integer::sum);
  }

  void remove(TopicPartition partition, LogDirectory directory) {
    List<LogDirectory> before = directoriesOf.getOrDefault(partition, List.of());
    List<LogDirectory> rest = before.stream().filter(other -> other != directory).toList();
    if (rest.isEmpty()) {
      directoriesOf.remove(partition);
    } else {
      directoriesOf.put(partition, rest);
    }
    partitionCounts.merge(directory, rest.size() - before.size(), Integer::sum);
  }

  /** In the order of {@code log.dirs}; empty for a partition that has no folder. */
  List<LogDirectory> directoriesOf(TopicPartition partition) {
    return directoriesOf.getOrDefault(partition, List.of());
  }

  void expect(TopicPartition partition, LogDirectory target) {
    moveTargets.computeIfAbsent(partition, _ -> new HashSet<>()).add(target);
  }

  /** Tests whether a listed folder may be in use, under any spelling that leads to it. */
  Predicate<TopicPartition> mayBeIn(LogDirectory directory) {
    Set<String> names =
        directory.ignoresCase() ? new TreeSet<>(String.CASE_INSENSITIVE_ORDER) : new HashSet<>();
    Stream.concat(directoriesOf.keySet().stream(), moveTargets.keySet().stream())
        .filter(it -> mayBeIn(it, directory))
        .forEach(it -> names.add(it.toString()));
    return it -> names.contains(it.toString());
  }

  boolean mayBeIn(TopicPartition partition, LogDirectory directory) {
    return directoriesOf(partition).contains(directory)
        || moveTargets.getOrDefault(partition, Set.of()).contains(directory);
  }

  void forget(TopicPartition partition) {
    moveTargets.remove(partition);
    directoriesOf(partition).forEach(directory -> remove(partition, directory));
  }

  int count(LogDirectory directory) {
    return partitionCounts.getOrDefault(directory, 0);
  }

  Collection<TopicPartition> in(LogDirectory directory) {
    return directoriesOf.entrySet().stream()
        .filter(entry -> entry.getValue().contains(directory))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The partitions that have more than one folder. */
  List<TopicPartition> duplicated() {
    return directoriesOf.entrySet().stream()
        .filter(entry -> entry.getValue().size() > 1)
        .map(Map.Entry::getKey)
        .toList();
  }
}
