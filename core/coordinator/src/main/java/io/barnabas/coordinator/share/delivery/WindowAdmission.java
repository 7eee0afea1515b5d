package io.barnabas.coordinator.share.delivery;

import io.barnabas.environment.Clock;

/** Finds the next deliverable offset, and limits how far the record window may grow. */
final class WindowAdmission {
  static final long NONE = Long.MAX_VALUE;

  /**
   * Caps the memory charge: a gap between stored state batches can span any number of offsets,
   * usually without records.
   */
  private static final int MAX_CHARGED_RECORDS = 15_000;

  private final RecordWindow window;
  private final ShareLog log;
  private final LockMemory memory;
  private final DeliveryDelay delay;
  private long chargedBytes;

  /**
   * Compaction left no records from {@code emptyFrom} on. Valid while the log ends at {@code
   * emptyTo}.
   */
  private long emptyFrom;

  private long emptyTo;

  WindowAdmission(RecordWindow window, ShareLog log, LockMemory memory, Clock clock) {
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

  /**
   * Archives the offsets that retention has deleted, and clears the key order if ordering is
   * disabled.
   */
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

  /** Returns the lowest offset worth reading at or after {@code from}, or {@link #NONE}. */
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

  /** A record whose key is still unknown must be read, even if another member has acquired it. */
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

  /** Records that a read found no batch between {@code from} and the log's end. */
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

  /** Updates the memory charged for unfinished records. */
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
