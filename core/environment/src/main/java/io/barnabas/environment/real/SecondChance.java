package io.barnabas.environment.real;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the entry to evict from a cache, by the CLOCK algorithm. Unlike with LRU, an access only
 * marks its own entry and needs no cache-wide lock. The owner must synchronize all other calls.
 */
final class SecondChance<E extends SecondChance.Entry> {
  private final SequencedSet<E> entries = new LinkedHashSet<>();

  /** The base class of cached entries. */
  static class Entry {
    private volatile boolean wasUsed;

    /** May be called from any thread. */
    final void markUsed() {
      if (!wasUsed) {
        wasUsed = true;
      }
    }
  }

  void add(E entry) {
    entries.add(entry);
  }

  void remove(E entry) {
    entries.remove(entry);
  }

  int size() {
    return entries.size();
  }

  /**
   * Removes an entry that was not used lately; null if none can be evicted.
   *
   * @param evicts evicts an entry, or returns false if it is in use
   */
  @Nullable E evict(Predicate<E> evicts) {
    int count = entries.size();
    // The second pass ignores marks, or constant use could keep the cache above its limit.
    for (int step = 0; step < 2 * count; step++) {
      E oldest = entries.removeFirst();
      Entry marks = oldest;
      if ((step >= count || !marks.wasUsed) && evicts.test(oldest)) {
        return oldest;
      }
      marks.wasUsed = false;
      entries.add(oldest);
    }
    return null;
  }
}
