package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.StateBatch;
import org.jspecify.annotations.Nullable;

/**
 * An inclusive range of unfinished offsets in the same state.
 *
 * @param memberId the lock holder; empty unless the span is acquired
 * @param untilMs when the lock expires or the back-off ends, on the monotonic clock
 * @param write the sequence number of the write that must persist this state before it takes effect
 * @param cohort null before the first delivery
 */
record Span(
    long first,
    long last,
    State state,
    int deliveryCount,
    String memberId,
    long untilMs,
    long write,
    @Nullable Cohort cohort) {
  /** The {@code untilMs} of a span without a deadline. */
  static final long AT_ONCE = Long.MIN_VALUE;

  enum State {
    AVAILABLE,
    ACQUIRED,
    /** Rejected by a member, and waiting for its dead letter to be written. */
    REJECTED,
    /**
     * Waiting for its dead letter to be written. The persisted state does not record the reason.
     */
    ARCHIVING
  }

  static Span undelivered(long first, long last) {
    return new Span(first, last, State.AVAILABLE, 0, "", AT_ONCE, 0, null);
  }

  long count() {
    return last - first + 1;
  }

  boolean isArchiving() {
    return state == State.REJECTED || state == State.ARCHIVING;
  }

  boolean isHeldBy(String member) {
    return state == State.ACQUIRED && memberId.equals(member);
  }

  /** Returns the part of this span within the bounds. */
  Span within(long from, long to) {
    return from <= first && to >= last
        ? this
        : new Span(
            Math.max(first, from),
            Math.min(last, to),
            state,
            deliveryCount,
            memberId,
            untilMs,
            write,
            cohort);
  }

  Span locked(String member, int count, long expiryMs, @Nullable Cohort with) {
    return new Span(first, last, State.ACQUIRED, count, member, expiryMs, 0, with);
  }

  Span unlocked(State next, long dueMs, long storingWrite) {
    return new Span(first, last, next, deliveryCount, "", dueMs, storingWrite, cohort);
  }

  StateBatch stored(byte storedState, long dueWallMs) {
    short count = (short) Math.min(deliveryCount, Short.MAX_VALUE);
    return new StateBatch(first, last, storedState, count, dueWallMs);
  }
}
