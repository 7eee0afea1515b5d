package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.coordinator.share.state.StateBatches;
import io.barnabas.environment.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * A share partition's in-flight records and unpersisted state changes. The window holds only
 * unfinished offsets; every other offset below its end is finished.
 *
 * <p>A change is never rolled back. It goes into the next write, and takes effect (redelivery, the
 * key's next record, room for more records) only when that write is committed.
 */
final class RecordWindow {
  /**
   * How many records a whole batch may add beyond the lock limit. Bounded so that a state snapshot
   * fits in 1 MB.
   */
  private static final int MAX_OVERSHOOT = 5_000;

  /** A delivery count that overrides any earlier stored state of the same offsets. */
  static final short FINAL_COUNT = Byte.MAX_VALUE;

  private final Clock clock;
  private final Spans spans = new Spans();
  private final KeyOrder order = new KeyOrder();
  private long endOffset;
  private long storedStartOffset;

  private List<StateBatch> changes = new ArrayList<>();
  private List<StateBatch> writing = List.of();
  private long nextWrite = 1;
  private long storedWrite;

  /** Finished records that still count against the limit until their state is persisted. */
  private long finishedInChanges;

  private long finishedInWriting;

  /**
   * Offsets between the stored batches become available: they may have been acquired under the
   * previous leader.
   */
  RecordWindow(Clock clock, ShareProgress stored, long maxBackoffMs) {
    this.clock = clock;
    endOffset = stored.startOffset();
    storedStartOffset = endOffset;
    for (StateBatch batch : StateBatches.merge(List.of(), stored.batches(), endOffset)) {
      admit(batch.firstOffset() - 1);
      restore(batch, maxBackoffMs);
      endOffset = batch.lastOffset() + 1;
    }
  }

  private void restore(StateBatch batch, long maxBackoffMs) {
    if (batch.state() != StateBatch.ACKNOWLEDGED && batch.state() != StateBatch.ARCHIVED) {
      long waitMs = Math.min(batch.dueMs() - clock.wallMs(), maxBackoffMs);
      spans.put(
          new Span(
              batch.firstOffset(),
              batch.lastOffset(),
              batch.state() == StateBatch.ARCHIVING ? Span.State.ARCHIVING : Span.State.AVAILABLE,
              batch.deliveryCount(),
              "",
              waitMs > 0 ? nowMs() + waitMs : Span.AT_ONCE,
              0,
              new Cohort(batch.lastOffset() - batch.firstOffset() + 1)));
    }
  }

  /** Returns the monotonic time used for span deadlines. */
  long nowMs() {
    return Math.floorDiv(clock.monotonicNs(), 1_000_000);
  }

  Spans spans() {
    return spans;
  }

  KeyOrder order() {
    return order;
  }

  /** The first unfinished offset. */
  long startOffset() {
    return spans.ceiling(Long.MIN_VALUE, endOffset);
  }

  long storedStartOffset() {
    return storedStartOffset;
  }

  /** Returns the first offset that has not been examined yet. */
  long endOffset() {
    return endOffset;
  }

  long unfinished() {
    return spans.offsets() + finishedInChanges + finishedInWriting;
  }

  /**
   * Returns how many more offsets may be admitted. With {@code wholeBatch}, this may exceed the
   * group's limit.
   */
  long room(ShareSettings settings, boolean wholeBatch) {
    long used =
        settings.scheduling().countsUnfinishedOnly() ? unfinished() : endOffset - storedStartOffset;
    long room = settings.maxLocks() - used;
    return room > 0 && wholeBatch ? room + MAX_OVERSHOOT : room;
  }

  boolean isStored(Span span) {
    return span.write() <= storedWrite;
  }

  boolean isDeliverable(Span span, long nowMs) {
    return span.state() == Span.State.AVAILABLE && span.untilMs() <= nowMs && isStored(span);
  }

  /** Extends the window through {@code last}, making the new offsets available. */
  void admit(long last) {
    if (last >= endOffset) {
      spans.put(Span.undelivered(endOffset, last));
      endOffset = last + 1;
    }
  }

  /** Archives the available and new offsets in a range that has no deliverable records. */
  void skip(long first, long last) {
    for (Span span : spans.within(first, last)) {
      if (span.state() == Span.State.AVAILABLE) {
        finish(span, StateBatch.ARCHIVED);
      }
    }
    if (first <= endOffset && last >= endOffset) {
      Span.undelivered(endOffset, last).stored(StateBatch.ARCHIVED, 0).appendTo(changes);
      endOffset = last + 1;
    }
  }

  void finish(Span span, byte state) {
    spans.remove(span);
    finishedInChanges += span.count();
    span.stored(state, 0).appendTo(changes);
  }

  void release(Span span, long backoffMs) {
    long dueMs = backoffMs > 0 ? nowMs() + backoffMs + 1 : Span.AT_ONCE;
    spans.put(span.unlocked(Span.State.AVAILABLE, dueMs, nextWrite));
    long dueWallMs = backoffMs > 0 ? clock.wallMs() + backoffMs + 1 : 0;
    span.stored(StateBatch.AVAILABLE, dueWallMs).appendTo(changes);
  }

  void awaitDeadLetter(Span span, Span.State state) {
    spans.put(span.unlocked(state, Span.AT_ONCE, nextWrite));
    span.stored(StateBatch.ARCHIVING, 0).appendTo(changes);
  }

  boolean hasChanges() {
    return !changes.isEmpty();
  }

  /** Returns the sequence number of the write that will persist all changes so far. */
  long neededWrite() {
    return hasChanges() ? nextWrite : nextWrite - 1;
  }

  long storedWrite() {
    return storedWrite;
  }

  /**
   * Collects the pending changes into a write. The previous write must have completed.
   *
   * @param joinsFinished whether to merge all finished offsets between two unfinished records into
   *     one batch, so that the stored state grows only with the unfinished records
   */
  ShareProgress beginWrite(boolean joinsFinished) {
    writing = changes;
    changes = new ArrayList<>();
    finishedInWriting = finishedInChanges;
    finishedInChanges = 0;
    nextWrite++;
    long start = startOffset();
    List<StateBatch> batches =
        joinsFinished ? writing.stream().map(this::widened).toList() : writing;
    int complete = Math.clamp(endOffset - start - spans.offsets(), 0, Integer.MAX_VALUE);
    return new ShareProgress(start, complete, StateBatches.merge(List.of(), batches, start));
  }

  private StateBatch widened(StateBatch batch) {
    return isFinished(batch)
        ? new StateBatch(
            spans.lastBefore(batch.firstOffset(), -1) + 1,
            spans.ceiling(batch.lastOffset(), endOffset) - 1,
            StateBatch.ARCHIVED,
            FINAL_COUNT,
            0)
        : batch;
  }

  private static boolean isFinished(StateBatch batch) {
    return batch.state() == StateBatch.ACKNOWLEDGED || batch.state() == StateBatch.ARCHIVED;
  }

  void onStored(ShareProgress written) {
    for (StateBatch batch : writing) {
      if (isFinished(batch)) {
        order.remove(batch.firstOffset(), batch.lastOffset());
      }
    }
    writing = List.of();
    finishedInWriting = 0;
    storedWrite = nextWrite - 1;
    storedStartOffset = written.startOffset();
  }
}
