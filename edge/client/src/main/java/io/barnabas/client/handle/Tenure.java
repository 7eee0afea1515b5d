package io.barnabas.client.handle;

import io.barnabas.client.group.CommittedOffset;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Keeps track of a partition's messages from the time this member gets it until it gives it up.
 * Messages are done out of order; all before the first that is not done may be committed. Any
 * thread.
 */
final class Tenure {
  private final TreeSet<Long> undone = new TreeSet<>();
  private long next;
  private int inHand;
  private volatile boolean isOver;

  synchronized void begin(long offset) {
    undone.add(offset);
    next = offset + 1;
    inHand++;
  }

  /**
   * Nobody deals with the message any more.
   *
   * @param isDone if not, it and all that come after it stay uncommitted
   */
  synchronized void finish(long offset, boolean isDone) {
    if (isDone) {
      undone.remove(offset);
    }
    if (--inHand == 0) {
      notifyAll();
    }
  }

  synchronized CommittedOffset committable() {
    return CommittedOffset.at(undone.isEmpty() ? next : undone.first());
  }

  /** No more of its messages are begun, also if the partition comes back: it is read anew then. */
  void end() {
    isOver = true;
  }

  boolean isOver() {
    return isOver;
  }

  /** Waits until nobody deals with its messages, or until the deadline. */
  synchronized void awaitRest(long deadlineNs) throws InterruptedException {
    while (inHand > 0 && deadlineNs - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
    }
  }
}
