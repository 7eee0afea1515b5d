package io.barnabas.client.handle;

import io.barnabas.client.group.CommittedOffset;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Tracks which of a partition's messages have been handled, from assignment to revocation.
 * Thread-safe.
 */
final class OffsetTracker {
  private final NavigableSet<Long> open;
  private long end;
  private long nextToRead;
  private boolean hasRead;
  private int running;
  private volatile boolean isRevoked;

  /** What to do with a fetched message. */
  enum Admission {
    HANDLE,
    DONE_BEFORE,
    /**
     * The commit metadata has no room for another unfinished message, so this message must be
     * fetched again later.
     */
    NO_ROOM
  }

  OffsetTracker(CommittedOffset committed) {
    OpenOffsets inherited = OpenOffsets.decode(committed);
    open = inherited.open();
    end = inherited.end();
    nextToRead = committed.offset();
  }

  synchronized Admission admit(long offset) {
    if (offset < nextToRead) {
      // The log was truncated, so these offsets now hold different messages.
      open.tailSet(offset).clear();
      end = offset;
    } else if (nextToRead < end) {
      // These offsets were unfinished in the inherited commit, and have since been compacted or
      // deleted.
      open.subSet(nextToRead, offset).clear();
    }
    if (offset >= end) {
      if (!open.isEmpty()
          && OpenOffsets.bits(open.size() + 1, offset + 1 - open.first()) > OpenOffsets.MAX_BITS) {
        return Admission.NO_ROOM;
      }
      open.add(offset);
      end = offset + 1;
    }
    hasRead = true;
    nextToRead = offset + 1;
    return open.contains(offset) ? Admission.HANDLE : Admission.DONE_BEFORE;
  }

  /**
   * Advances past offsets without messages, such as transaction markers. All messages below the
   * position must have been admitted.
   */
  synchronized void reached(long position) {
    if (open.isEmpty() && position >= end) {
      end = position;
      nextToRead = position;
      hasRead = true;
    }
  }

  /** Whether enough room is free to resume fetching at an offset that got {@code NO_ROOM}. */
  synchronized boolean hasRoomAgain(long offset) {
    return open.isEmpty()
        || OpenOffsets.bits(open.size() + 1, offset + 1 - open.first())
            < OpenOffsets.MAX_BITS * 7 / 8;
  }

  /** Whether a handler may start; if so, {@link #finish} has to follow. */
  synchronized boolean start() {
    running += isRevoked ? 0 : 1;
    return !isRevoked;
  }

  synchronized void finish(long offset, boolean isDone) {
    if (isDone) {
      open.remove(offset);
    }
    if (--running == 0) {
      notifyAll();
    }
  }

  /** Returns the offset to commit, or empty if nothing has been read yet. */
  synchronized Optional<CommittedOffset> committable() {
    return hasRead ? Optional.of(new OpenOffsets(open, end).encode()) : Optional.empty();
  }

  /**
   * Prevents further handlers from starting. If the partition is assigned again, its messages are
   * fetched again.
   */
  synchronized void revoke() {
    isRevoked = true;
  }

  boolean isRevoked() {
    return isRevoked;
  }

  /** Waits for the running handlers; false if the deadline comes first. */
  synchronized boolean awaitIdle(long deadlineNs) throws InterruptedException {
    while (running > 0 && deadlineNs - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
    }
    return running == 0;
  }
}
