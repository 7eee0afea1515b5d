package io.barnabas.coordinator.share.delivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Spans that do not overlap, by offset. */
final class Spans {
  private final NavigableMap<Long, Span> byFirst = new TreeMap<>();
  private long offsets;

  /** How many offsets they have together. */
  long offsets() {
    return offsets;
  }

  /** A view, in order. */
  Collection<Span> all() {
    return byFirst.values();
  }

  /** A view of those that end at or after an offset; the first may begin before it. */
  Collection<Span> from(long offset) {
    Span holding = at(offset);
    return byFirst.tailMap(holding == null ? offset : holding.first(), true).values();
  }

  @Nullable Span at(long offset) {
    Map.Entry<Long, Span> floor = byFirst.floorEntry(offset);
    return floor == null || floor.getValue().last() < offset ? null : floor.getValue();
  }

  /** The lowest offset of a span that is not below this one. */
  long ceiling(long offset, long otherwise) {
    Long higher = at(offset) != null ? Long.valueOf(offset) : byFirst.higherKey(offset);
    return higher == null ? otherwise : higher;
  }

  /** The end of the span before an offset that none holds. */
  long lastBefore(long offset, long otherwise) {
    Map.Entry<Long, Span> lower = byFirst.lowerEntry(offset);
    return lower == null ? otherwise : lower.getValue().last();
  }

  /** Copies of the parts that lie in a range. */
  List<Span> within(long first, long last) {
    List<Span> parts = new ArrayList<>();
    for (Span span : from(first)) {
      if (span.first() > last || first > last) {
        break;
      }
      parts.add(span.within(first, last));
    }
    return parts;
  }

  /** Adds a span where there is none, or in the place of a part of one. */
  void put(Span span) {
    remove(span);
    Span before = at(span.first() - 1);
    boolean continues =
        before != null
            && before.state() == span.state()
            && before.deliveryCount() == span.deliveryCount()
            && before.untilMs() == span.untilMs()
            && before.write() == span.write()
            && before.memberId().equals(span.memberId());
    long first = before != null && continues ? before.first() : span.first();
    byFirst.put(
        first,
        new Span(
            first,
            span.last(),
            span.state(),
            span.deliveryCount(),
            span.memberId(),
            span.untilMs(),
            span.write()));
    offsets += span.count();
  }

  /** Removes a part of one span. */
  void remove(Span part) {
    Span whole = at(part.first());
    if (whole == null) {
      return;
    }
    if (whole.first() < part.first()) {
      byFirst.put(whole.first(), whole.within(whole.first(), part.first() - 1));
    } else {
      byFirst.remove(whole.first());
    }
    if (whole.last() > part.last()) {
      byFirst.put(part.last() + 1, whole.within(part.last() + 1, whole.last()));
    }
    offsets -= part.count();
  }
}
