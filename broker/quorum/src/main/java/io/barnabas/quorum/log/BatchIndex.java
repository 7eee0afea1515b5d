package io.barnabas.quorum.log;

import io.barnabas.quorum.log.Segments.Place;
import java.util.ArrayList;
import java.util.List;

/** Knows where each batch of the log is. Snapshots keep it short. */
final class BatchIndex {
  private final List<Entry> entries = new ArrayList<>();

  /** One batch. */
  record Entry(long baseOffset, long nextOffset, int epoch, Place place) {}

  boolean isEmpty() {
    return entries.isEmpty();
  }

  Entry first() {
    return entries.getFirst();
  }

  Entry last() {
    return entries.getLast();
  }

  void add(Entry entry) {
    entries.add(entry);
  }

  /** The batches from the one with an offset on. */
  List<Entry> from(long offset) {
    return entries.subList(firstWhere(entry -> entry.nextOffset() > offset), entries.size());
  }

  /** The batches of later epochs. */
  List<Entry> afterEpoch(int epoch) {
    return entries.subList(firstWhere(entry -> entry.epoch() > epoch), entries.size());
  }

  /** The epoch of the last batch that is not of a later epoch than this one; -1 without any. */
  int epochUpTo(int epoch) {
    int next = firstWhere(entry -> entry.epoch() > epoch);
    return next == 0 ? -1 : entries.get(next - 1).epoch();
  }

  private interface Condition {
    boolean holds(Entry entry);
  }

  /** Offsets and epochs only grow, so what holds for one batch holds for all behind it. */
  private int firstWhere(Condition condition) {
    int low = 0;
    int high = entries.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (condition.holds(entries.get(middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** Forgets the batches that reach to an offset or beyond it. */
  void cutTo(long offset) {
    from(offset).clear();
  }

  /** Forgets the batches that lie wholly below an offset. */
  void dropBefore(long offset) {
    entries.subList(0, firstWhere(entry -> entry.nextOffset() > offset)).clear();
  }
}
