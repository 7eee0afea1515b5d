package io.barnabas.registry.store;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;
import java.util.stream.Stream;

/** Indexes versions by a key. Each key's versions are in log order. */
final class VersionIndex<K> {
  /** An immutable list takes less heap than a set, but each change copies it. */
  private static final int MAX_LISTED = 8;

  private final Map<K, SequencedCollection<StoredVersion>> byKey = new HashMap<>();

  void add(K key, StoredVersion version) {
    SequencedCollection<StoredVersion> versions = get(key);
    if (versions instanceof List) {
      List<StoredVersion> grown = Stream.concat(versions.stream(), Stream.of(version)).toList();
      byKey.put(key, grown.size() > MAX_LISTED ? new LinkedHashSet<>(grown) : compact(grown));
    } else {
      versions.add(version);
    }
  }

  /** Returns whether the key had the version. */
  boolean remove(K key, StoredVersion version) {
    SequencedCollection<StoredVersion> versions = get(key);
    if (!versions.contains(version)) {
      return false;
    }
    if (versions.size() == 1) {
      byKey.remove(key);
    } else if (versions instanceof List) {
      byKey.put(key, compact(versions.stream().filter(it -> !it.equals(version)).toList()));
    } else {
      versions.remove(version);
    }
    return true;
  }

  /** A list of one or two elements needs no array. */
  private static List<StoredVersion> compact(List<StoredVersion> versions) {
    return List.of(versions.toArray(StoredVersion[]::new));
  }

  /** Not a copy: valid until the index changes. */
  SequencedCollection<StoredVersion> get(K key) {
    return byKey.getOrDefault(key, List.of());
  }
}
