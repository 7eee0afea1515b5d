package io.barnabas.client.handle;

import io.barnabas.client.group.CommittedOffset;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Knows which of a partition's messages are done, from its assignment to its revocation. Any
 * thread.
 */
final class OffsetTracker {
  private final NavigableSet<Long> open;
  private long end;
  private long nextToRead;
  private boolean hasRead;
  private int running;
  private volatile boolean isRevoked;

  /** What is to become of a message that was read. */
  enum Admission {
    HANDLE,
    DONE_BEFORE,
    /** A commit could not describe one more open message: it has to be read again later. */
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
      // The log was truncated, and these offsets mean other messages now.
      open.tailSet(offset).clear();
      end = offset;
    } else if (nextToRead < end) {
      open.subSet(nextToRead, offset).clear(); // inherited, and compacted or deleted since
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

  /** All messages below the position have been admitted; markers and the like are in between. */
  synchronized void reached(long position) {
    if (open.isEmpty() && position >= end) {
      end = position;
      nextToRead = position;
      hasRead = true;
    }
  }

  /** Whether it is worth reading on at an offset that found no room. */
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

  /** Empty until reading has begun. */
  synchronized Optional<CommittedOffset> committable() {
    return hasRead ? Optional.of(new OpenOffsets(open, end).encode()) : Optional.empty();
  }

  /** No more handlers start, also if the partition comes back: it is read anew then. */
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
