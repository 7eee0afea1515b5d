package io.barnabas.coordinator.share.delivery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Non-overlapping spans, ordered by offset. Running totals save a fetch or acknowledgement from
 * scanning all members' locks.
 */
final class Spans {
  private final NavigableMap<Long, Span> byFirst = new TreeMap<>();
  private long offsets;
  private long available;
  private long archiving;
  private long newDeadlineMs = Long.MAX_VALUE;

  /** Returns the total number of offsets in all spans. */
  long offsets() {
    return offsets;
  }

  /** Returns the number of available offsets, including those in back-off. */
  long available() {
    return available;
  }

  /** How many offsets wait for their dead letter. */
  long archiving() {
    return archiving;
  }

  /**
   * Returns the earliest deadline among the spans added since the last call, or {@code MAX_VALUE}.
   */
  long takeNewDeadlineMs() {
    long deadlineMs = newDeadlineMs;
    newDeadlineMs = Long.MAX_VALUE;
    return deadlineMs;
  }

  /** Returns a live view in offset order. */
  Collection<Span> all() {
    return byFirst.values();
  }

  /**
   * Returns a view of the spans that end at or after an offset. The first span may start earlier.
   */
  Collection<Span> from(long offset) {
    Span holding = at(offset);
    return byFirst.tailMap(holding == null ? offset : holding.first(), true).values();
  }

  @Nullable Span at(long offset) {
    Map.Entry<Long, Span> floor = byFirst.floorEntry(offset);
    return floor == null || floor.getValue().last() < offset ? null : floor.getValue();
  }

  /** Returns the lowest offset at or after {@code offset} that is in a span. */
  long ceiling(long offset, long otherwise) {
    Long higher = at(offset) != null ? Long.valueOf(offset) : byFirst.higherKey(offset);
    return higher == null ? otherwise : higher;
  }

  /** Returns the last offset of the span before {@code offset}, which must not be in a span. */
  long lastBefore(long offset, long otherwise) {
    Map.Entry<Long, Span> lower = byFirst.lowerEntry(offset);
    return lower == null ? otherwise : lower.getValue().last();
  }

  /** Returns the spans that overlap a range, clipped to the range. */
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

  /** Adds a span, which must either overlap nothing or lie within a single existing span. */
  void put(Span span) {
    remove(span);
    Span before = at(span.first() - 1);
    boolean continues =
        before != null
            && before.state() == span.state()
            && before.deliveryCount() == span.deliveryCount()
            && before.untilMs() == span.untilMs()
            && before.write() == span.write()
            && Objects.equals(before.cohort(), span.cohort())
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
            span.write(),
            span.cohort()));
    count(span, span.count());
    if (span.untilMs() != Span.AT_ONCE) {
      newDeadlineMs = Math.min(newDeadlineMs, span.untilMs());
    }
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
    count(whole, -part.count());
  }

  private void count(Span like, long more) {
    offsets += more;
    available += like.state() == Span.State.AVAILABLE ? more : 0;
    archiving += like.isArchiving() ? more : 0;
  }
}
