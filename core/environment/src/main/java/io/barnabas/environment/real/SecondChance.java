package io.barnabas.environment.real;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what a cache evicts, by the CLOCK algorithm. Unlike with LRU, a use only marks its own
 * entry, and so needs no lock of the whole cache. The owner guards all calls.
 */
final class SecondChance<E extends SecondChance.Entry> {
  private final SequencedSet<E> entries = new LinkedHashSet<>();

  /** What is cached. */
  static class Entry {
    private volatile boolean wasUsed;

    /** Any thread. */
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
    // In the second pass marks do not count, or steady use could keep the cache above its bound.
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
