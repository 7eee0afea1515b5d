package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.StateBatch;
import org.jspecify.annotations.Nullable;

/**
 * Unfinished offsets in one state; both ends belong to it.
 *
 * @param memberId who holds the lock; empty unless it is acquired
 * @param untilMs on the monotonic clock: when the lock expires or the back-off ends
 * @param write the number of the write that stores this state; it is not acted on before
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
  /** For a span that waits for no time. */
  static final long AT_ONCE = Long.MIN_VALUE;

  enum State {
    AVAILABLE,
    ACQUIRED,
    /** Waits for its dead letter, because a member has rejected it. */
    REJECTED,
    /** Waits for its dead letter; why it does is not stored. */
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

  /** Its part within these bounds. */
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
