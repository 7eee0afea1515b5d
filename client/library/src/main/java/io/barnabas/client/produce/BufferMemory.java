package io.barnabas.client.produce;

import java.util.concurrent.TimeUnit;

/**
 * Counts the memory of batches that are not written yet, which has a limit ({@code buffer.memory}).
 * Any thread.
 */
final class BufferMemory {
  private final long limitBytes;
  private long usedBytes;
  private int waiting;

  BufferMemory(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** Takes some memory if it is there; nothing else may be in use for more than the limit. */
  synchronized boolean tryReserve(int bytes) {
    if (usedBytes > 0 && usedBytes + bytes > limitBytes) {
      return false;
    }
    usedBytes += bytes;
    return true;
  }

  synchronized void release(int bytes) {
    usedBytes -= bytes;
    if (waiting > 0) {
      notifyAll();
    }
  }

  /** Waits until so much may be had; false if the deadline comes first. */
  synchronized boolean awaitFree(int bytes, long deadlineNs) throws InterruptedException {

    waiting++;
    try {
      while (usedBytes > 0 && usedBytes + bytes > limitBytes) {
        long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
        if (leftMs <= 0) {
          return false;
        }
        wait(leftMs);
      }
      return true;
    } finally {
      waiting--;
    }
  }

  synchronized long usedBytes() {
    return usedBytes;
  }
}
