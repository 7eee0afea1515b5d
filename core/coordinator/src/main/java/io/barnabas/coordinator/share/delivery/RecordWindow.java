package io.barnabas.coordinator.share.delivery;

import io.barnabas.coordinator.share.state.ShareProgress;
import io.barnabas.coordinator.share.state.StateBatch;
import io.barnabas.coordinator.share.state.StateBatches;
import io.barnabas.environment.Clock;
import java.util.ArrayList;
import java.util.List;

/**
 * The records of a share partition that are in progress, and what of that is not stored yet. It
 * holds only unfinished offsets: whatever else lies below its end is finished.
 *
 * <p>A change is never taken back. It goes into the next write, and has consequences (another
 * delivery, the next record of a key, room for more) only when that write is committed.
 */
final class RecordWindow {
  /** By how much a whole batch may exceed the limit, so that a snapshot fits a batch of 1 MB. */
  private static final int MAX_OVERSHOOT = 5_000;

  /** Outranks every stored state of the offsets that it is written for. */
  private static final short FINAL_COUNT = Byte.MAX_VALUE;

  private final Clock clock;
  private final Spans spans = new Spans();
  private final KeyOrder order = new KeyOrder();
  private long endOffset;
  private long storedStartOffset;

  private List<StateBatch> changes = new ArrayList<>();
  private List<StateBatch> writing = List.of();
  private long nextWrite = 1;
  private long storedWrite;

  /** Records that have left the spans, and still count because that is not stored. */
  private long finishedInChanges;

  private long finishedInWriting;

  /** Offsets between the stored batches may have been acquired from a former leader. */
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

  /** The time that spans go by. */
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

  /** Nothing from here on has been looked at. */
  long endOffset() {
    return endOffset;
  }

  long unfinished() {
    return spans.offsets() + finishedInChanges + finishedInWriting;
  }

  /** How many more offsets may be admitted; with {@code wholeBatch} beyond the group's limit. */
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

  /** Moves the end behind an offset; what it passes is available. */
  void admit(long last) {
    if (last >= endOffset) {
      spans.put(Span.undelivered(endOffset, last));
      endOffset = last + 1;
    }
  }

  /** Archives what is available or new in a range that has nothing to deliver. */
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

  /** The number of the write after which all changes so far are stored. */
  long neededWrite() {
    return hasChanges() ? nextWrite : nextWrite - 1;
  }

  long storedWrite() {
    return storedWrite;
  }

  /**
   * Makes a write of the changes; the one before must be stored.
   *
   * @param joinsFinished whether all that is finished between two unfinished records is written as
   *     one batch, so that the stored state grows only with the unfinished ones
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
