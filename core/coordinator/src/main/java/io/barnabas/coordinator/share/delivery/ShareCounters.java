package io.barnabas.coordinator.share.delivery;

import org.jspecify.annotations.Nullable;

/** Counts record events, and also adds them to an optional parent total. */
public final class ShareCounters {
  public enum Event {
    ACCEPTED,
    RELEASED,
    REJECTED,
    RENEWED,
    LOCK_EXPIRED,
    /** Acquired with a delivery count above 1. */
    REDELIVERED,
    /** Rejected, or reached the group's delivery limit. */
    GIVEN_UP,
    DEAD_LETTER_WRITTEN,
    /** An attempt to write a batch of dead letters. */
    DEAD_LETTER_REQUEST,
    DEAD_LETTER_FAILURE
  }

  private final long[] counts = new long[Event.values().length];
  private final @Nullable ShareCounters total;

  public ShareCounters(@Nullable ShareCounters total) {
    this.total = total;
  }

  @SuppressWarnings("EnumOrdinal")
  public long get(Event event) {
    return counts[event.ordinal()];
  }

  @SuppressWarnings("EnumOrdinal")
  void add(Event event, long count) {
    counts[event.ordinal()] += count;
    if (total != null) {
      total.add(event, count);
    }
  }
}
