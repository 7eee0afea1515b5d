package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.function.Predicate;

/** Updates acquired records when they are acknowledged or released, or their locks expire. */
record AcquiredRecordTransitions(
    RecordWindow window, ShareSettings settings, ShareCounters counters) {

  /**
   * Applies a member's acknowledgements atomically. As in Kafka, offsets below the start offset are
   * ignored, so retrying a successful request succeeds.
   *
   * @throws RefusedException if the member has not acquired one of the records
   */
  void acknowledge(String memberId, List<AckRange> ranges) {
    long start = window.startOffset();
    long previousLast = -1;
    for (AckRange range : ranges) {
      if (range.lastOffset() >= start) {
        check(memberId, Math.max(start, range.firstOffset()), range, previousLast);
      }
      previousLast = range.lastOffset();
    }
    for (AckRange range : ranges) {
      for (Span span : window.spans().within(range.firstOffset(), range.lastOffset())) {
        apply(span, range.type());
      }
    }
  }

  private void check(String memberId, long first, AckRange range, long previousLast) {
    if (range.lastOffset() >= window.endOffset() && window.spans().offsets() > 0) {
      throw refusal(ErrorCode.INVALID_REQUEST, range, "extend beyond the acquired records");
    }
    long held =
        window.spans().within(first, range.lastOffset()).stream()
            .filter(span -> span.isHeldBy(memberId))
            .mapToLong(Span::count)
            .sum();
    if (first <= previousLast || held != range.lastOffset() - first + 1) {
      throw refusal(ErrorCode.INVALID_RECORD_STATE, range, "are not all acquired by this member");
    }
    if (range.type() == AckRange.Type.RENEW && !settings.allowsRenewal()) {
      throw refusal(
          ErrorCode.INVALID_RECORD_STATE,
          range,
          "can't be renewed: share.renew.acknowledge.enable is false");
    }
  }

  private static RefusedException refusal(ErrorCode error, AckRange range, String why) {
    return new RefusedException(
        error, "Offsets %d to %d %s".formatted(range.firstOffset(), range.lastOffset(), why));
  }

  private void apply(Span span, AckRange.Type type) {
    switch (type) {
      case GAP -> window.finish(span, StateBatch.ARCHIVED);
      case ACCEPT -> {
        counters.add(ShareCounters.Event.ACCEPTED, span.count());
        window.finish(span, StateBatch.ACKNOWLEDGED);
      }
      case RELEASE -> {
        counters.add(ShareCounters.Event.RELEASED, span.count());
        retry(span);
      }
      case REJECT -> {
        counters.add(ShareCounters.Event.REJECTED, span.count());
        giveUp(span, Span.State.REJECTED);
      }
      case RENEW -> {
        counters.add(ShareCounters.Event.RENEWED, span.count());
        long expiryMs = window.nowMs() + settings.lockDurationMs();
        window
            .spans()
            .put(span.locked(span.memberId(), span.deliveryCount(), expiryMs, span.cohort()));
      }
    }
  }

  /** Releases all of a member's records when its share session ends. */
  void releaseAllOf(String memberId) {
    matching(span -> span.isHeldBy(memberId)).forEach(this::retry);
  }

  /**
   * Releases only the given deliveries, because the member may hold other records through a newer
   * session.
   */
  void giveBack(String memberId, List<Acquired.Range> ranges) {
    for (Acquired.Range range : ranges) {
      window.spans().within(range.firstOffset(), range.lastOffset()).stream()
          .filter(span -> span.isHeldBy(memberId) && span.deliveryCount() == range.deliveryCount())
          .forEach(this::retry);
    }
  }

  void expireLocks() {
    long nowMs = window.nowMs();
    for (Span span : matching(it -> it.state() == Span.State.ACQUIRED && it.untilMs() <= nowMs)) {
      counters.add(ShareCounters.Event.LOCK_EXPIRED, span.count());
      retry(span);
    }
  }

  private List<Span> matching(Predicate<Span> test) {
    return window.spans().all().stream().filter(test).toList();
  }

  private void retry(Span span) {
    if (span.deliveryCount() >= settings.deliveryLimit() && !settings.retriesForever()) {
      giveUp(span, Span.State.ARCHIVING);
    } else {
      window.release(span, settings.scheduling().backoffMs(span.deliveryCount()));
    }
  }

  private void giveUp(Span span, Span.State state) {
    counters.add(ShareCounters.Event.GIVEN_UP, span.count());
    if (settings.deadLetters() == null) {
      window.finish(span, StateBatch.ARCHIVED);
    } else {
      window.awaitDeadLetter(span, state);
    }
  }
}
