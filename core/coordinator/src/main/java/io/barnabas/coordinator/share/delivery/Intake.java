package io.barnabas.coordinator.share.delivery;

import io.barnabas.environment.Clock;

/** Tells where there is something to deliver, and how far the window may grow into the log. */
final class Intake {
  static final long NONE = Long.MAX_VALUE;

  /** A stored gap may be any size, and mostly has no records. */
  private static final int MAX_CHARGED_RECORDS = 15_000;

  private final RecordWindow window;
  private final ShareLog log;
  private final LockMemory memory;
  private final DeliveryDelay delay;
  private long chargedBytes;

  /** While the log ends at the second offset, compaction has left nothing from the first on. */
  private long emptyFrom;

  private long emptyTo;

  Intake(RecordWindow window, ShareLog log, LockMemory memory, Clock clock) {
    this.window = window;
    this.log = log;
    this.memory = memory;
    this.delay = new DeliveryDelay(clock);
  }

  RecordWindow window() {
    return window;
  }

  ShareLog log() {
    return log;
  }

  DeliveryDelay delay() {
    return delay;
  }

  /** Gives up what retention has deleted, and forgets keys if order is turned off. */
  void catchUp(ShareSettings settings) {
    if (window.startOffset() < log.startOffset()) {
      window.skip(window.startOffset(), log.startOffset() - 1);
    }
    if (settings.scheduling().isOrderedByKey()) {
      window.order().advanceTo(log.startOffset());
    } else if (window.order().knownEnd() > 0) {
      window.order().clear();
    }
  }

  /** The lowest offset from one on that is worth reading; {@link #NONE} if there is none. */
  long nextOffset(long from, ShareSettings settings) {
    long next =
        settings.scheduling().isOrderedByKey() ? nextInKeyOrder(from) : nextDeliverable(from);
    if (next == NONE
        && window.endOffset() >= from
        && room(settings, false) > 0
        && !delay.holdsBack(settings.scheduling().delayMs())) {
      next = window.endOffset();
    }
    long end = log.endOffset(settings.isReadCommitted());
    return next < (end == emptyTo ? emptyFrom : end) ? next : NONE;
  }

  private long nextDeliverable(long from) {
    if (window.spans().available() == 0) {
      return NONE;
    }
    long nowMs = window.nowMs();
    for (Span span : window.spans().from(from)) {
      if (window.isDeliverable(span, nowMs)) {
        return Math.max(from, span.first());
      }
    }
    return NONE;
  }

  /** A record whose key is not known yet has to be read, whoever holds it. */
  private long nextInKeyOrder(long from) {
    long nowMs = window.nowMs();
    for (long head : window.order().headsFrom(from)) {
      Span span = window.spans().at(head);
      if (span != null && window.isDeliverable(span, nowMs)) {
        return head;
      }
    }
    long unknown = window.spans().ceiling(window.order().knownEnd(), NONE);
    return unknown >= from ? unknown : NONE;
  }

  /** A read has found no batch in a range that ends where the log did. */
  void onEmpty(long from, long end) {
    emptyFrom = from;
    emptyTo = end;
  }

  /** How many more offsets fit the group's limit and the broker's memory. */
  long room(ShareSettings settings, boolean wholeBatch) {
    charge(settings);
    long byMemory =
        Math.max(
            LockMemory.GUARANTEED_RECORDS - window.unfinished(),
            memory.freeBytes() / bytesPerRecord(settings));
    return Math.min(byMemory, window.room(settings, wholeBatch));
  }

  /** Brings the account up to date. */
  void charge(ShareSettings settings) {
    long records =
        Math.clamp(window.unfinished() - LockMemory.GUARANTEED_RECORDS, 0, MAX_CHARGED_RECORDS);
    setCharge(records * bytesPerRecord(settings));
  }

  void close() {
    setCharge(0);
  }

  private void setCharge(long bytes) {
    memory.addRecords(bytes - chargedBytes);
    chargedBytes = bytes;
  }

  private static int bytesPerRecord(ShareSettings settings) {
    return LockMemory.bytesPerRecord(settings.scheduling().isOrderedByKey());
  }
}
