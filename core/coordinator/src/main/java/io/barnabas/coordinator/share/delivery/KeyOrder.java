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
 * Chains the unfinished records of each key; only the head of a chain may be delivered. Keys are
 * compared by hash: colliding keys wait for each other, which is still correct.
 */
final class KeyOrder {
  /** Marks a record without a key, which never waits for other records. */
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

  /** The keys of all unfinished records below this offset are known. */
  long knownEnd() {
    return knownEnd;
  }

  void advanceTo(long offset) {
    knownEnd = Math.max(knownEnd, offset);
  }

  /** Appends a record, which must follow all known records. */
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

  /** Returns a view of the chain heads at or after an offset. */
  Collection<Long> headsFrom(long offset) {
    return heads.tailSet(offset, true);
  }

  /** Removes a range of records once their completion is persisted. */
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
