package io.barnabas.registry.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Indexes versions by a key. Each key's versions are in log order. */
final class VersionIndex<K> {
  private final Map<K, List<StoredVersion>> lists = new HashMap<>();

  void add(K key, StoredVersion version) {
    lists.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(version);
  }

  void remove(K key, StoredVersion version) {
    lists.computeIfPresent(
        key,
        (_, list) -> {
          list.removeIf(
              it -> it.version() == version.version() && it.subject().equals(version.subject()));
          return list.isEmpty() ? null : list;
        });
  }

  List<StoredVersion> get(K key) {
    return List.copyOf(lists.getOrDefault(key, List.of()));
  }

  boolean contains(K key) {
    return lists.containsKey(key);
  }
}
