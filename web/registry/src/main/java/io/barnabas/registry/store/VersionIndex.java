package io.barnabas.registry.store;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;

/** Indexes versions by a key. Each key's versions are in log order. */
final class VersionIndex<K> {
  /** A list takes less heap than a set, but a removal has to search it. */
  private static final int MAX_LISTED = 8;

  private final Map<K, SequencedCollection<StoredVersion>> byKey = new HashMap<>();

  void add(K key, StoredVersion version) {
    SequencedCollection<StoredVersion> versions = byKey.computeIfAbsent(key, _ -> new ArrayList<>(1));
    versions.add(version);
    if (versions instanceof List && versions.size() > MAX_LISTED) {
      byKey.put(key, new LinkedHashSet<>(versions));
    }
  }

  /** Returns whether the key had the version. */
  boolean remove(K key, StoredVersion version) {
    SequencedCollection<StoredVersion> versions = byKey.get(key);
    if (versions == null || !versions.remove(version)) {
      return false;
    }
    if (versions.isEmpty()) {
      byKey.remove(key);
    }
    return true;
  }

  /** Not a copy: valid until the index changes. */
  SequencedCollection<StoredVersion> get(K key) {
    return byKey.getOrDefault(key, List.of());
  }
}
