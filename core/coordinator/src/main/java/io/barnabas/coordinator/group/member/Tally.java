package io.barnabas.coordinator.group.member;

import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.UndoLog;
import java.util.Map;
import java.util.Set;

/** Counts how many there are of each. To be used on one shard. */
public final class Tally<K> {
  private final TrackedMap<K, Integer> counts;

  public Tally(UndoLog undoLog) {
    counts = new TrackedMap<>(undoLog);
  }

  public int count(K key) {
    Integer count = counts.get(key);
    return count == null ? 0 : count;
  }

  /** Those of which there is one or more; a view. */
  public Set<K> keys() {
    return counts.keys();
  }

  /** A view. */
  public Map<K, Integer> asMap() {
    return counts.asMap();
  }

  public void add(K key) {
    counts.put(key, count(key) + 1);
  }

  public void remove(K key) {
    int left = count(key) - 1;
    if (left > 0) {
      counts.put(key, left);
    } else {
      counts.remove(key);
    }
  }
}
