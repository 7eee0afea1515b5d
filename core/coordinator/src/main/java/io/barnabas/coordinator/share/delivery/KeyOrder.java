package io.barnabas.coordinator.share.delivery;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chains the unfinished records of each key; only the first of a chain may be delivered. Keys are
 * known by a hash: two with the same one wait for each other, which breaks no order.
 */
final class KeyOrder {
  /** For a record without a key, which waits for no other. */
  static final long NO_KEY = -1;

  private static final class Link {
    final long offset;
    final long key;
    @Nullable Link previous;
    @Nullable Link next;

    Link(long offset, long key) {
      this.offset = offset;
      this.key = key;
    }
  }

  private final NavigableMap<Long, Link> links = new TreeMap<>();
  private final Map<Long, Link> lastByKey = new HashMap<>();
  private final NavigableSet<Long> heads = new TreeSet<>();
  private long knownEnd;

  /** The keys of all unfinished records below it are known. */
  long knownEnd() {
    return knownEnd;
  }

  void advanceTo(long offset) {
    knownEnd = Math.max(knownEnd, offset);
  }

  /** Adds a record behind all that are known. */
  void add(long offset, long key) {
    Link link = new Link(offset, key);
    links.put(offset, link);
    link.previous = key == NO_KEY ? null : lastByKey.put(key, link);
    if (link.previous == null) {
      heads.add(offset);
    } else {
      link.previous.next = link;
    }
    advanceTo(offset + 1);
  }

  /** A view of the offsets that wait for no other, from one on. */
  Collection<Long> headsFrom(long offset) {
    return heads.tailSet(offset, true);
  }

  /** The records in a range are finished, and that is stored. */
  void remove(long first, long last) {
    Map<Long, Link> finished = links.subMap(first, true, last, true);
    finished.values().forEach(this::unlink);
    finished.clear();
  }

  private void unlink(Link link) {
    if (link.previous != null) {
      link.previous.next = link.next;
    } else {
      heads.remove(link.offset);
      if (link.next != null) {
        heads.add(link.next.offset);
      }
    }
    if (link.next != null) {
      link.next.previous = link.previous;
    } else if (link.previous != null) {
      lastByKey.put(link.key, link.previous);
    } else {
      lastByKey.remove(link.key);
    }
  }

  void clear() {
    links.clear();
    lastByKey.clear();
    heads.clear();
    knownEnd = 0;
  }
}
