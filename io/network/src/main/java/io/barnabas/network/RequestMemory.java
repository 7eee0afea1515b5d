package io.barnabas.network;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The memory that requests of all connections hold, and its limit. Who finds it exhausted stops
 * reading and waits here; all who wait are told, the longest waiting first, when a good part is
 * free again. Any thread.
 *
 * <p>Memory held by half frames alone could never come free, so one connection at a time may
 * overdraw: it reads on until its frame is whole and answered.
 */
final class RequestMemory {
  private final long maxBytes;
  private final long resumeBelowBytes;
  private final AtomicLong wakeUps = new AtomicLong();
  private final AtomicLong usedBytes = new AtomicLong();
  private final AtomicLong exemptBytes = new AtomicLong();
  private final ConcurrentLinkedQueue<Waiter> waiters = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable Waiter> overdrawing = new AtomicReference<>();

  RequestMemory(long maxBytes) {
    this.maxBytes = maxBytes;
    // Some room first: else every answer would wake everyone for a few bytes.
    resumeBelowBytes = maxBytes - maxBytes / 4;
  }

  /** One that stopped reading. */
  @FunctionalInterface
  interface Waiter {
    /** There may be memory again. Called on any thread. */
    void memoryFreed();
  }

  long maxBytes() {
    return maxBytes;
  }

  long usedBytes() {
    return usedBytes.get();
  }

  boolean isExhausted() {
    return usedBytes.get() >= maxBytes;
  }

  /** Counts memory that is taken; beyond the limit too, for the check comes before the reading. */
  void take(int bytes) {
    usedBytes.addAndGet(bytes);
  }

  boolean hasRoom(int bytes) {
    return usedBytes.get() + bytes <= maxBytes;
  }

  /** Takes memory only if it is within the limit. */
  boolean tryTake(int bytes) {
    return usedBytes.getAndUpdate(used -> used + bytes <= maxBytes ? used + bytes : used) + bytes
        <= maxBytes;
  }

  /** Changes whenever the waiters are told, which empties their queue for a moment. */
  long wakeUps() {
    return wakeUps.get();
  }

  boolean hasWaiters() {
    return !waiters.isEmpty();
  }

  void giveBack(long bytes) {
    if (usedBytes.addAndGet(-bytes) < resumeBelowBytes && !waiters.isEmpty()) {
      wakeAll();
    }
  }

  /**
   * Stops counting memory that a hung disk holds, up to half the limit, so that other disks get
   * requests. The result counts it again.
   */
  Runnable exempt(int bytes) {
    if (exemptBytes.addAndGet(bytes) > maxBytes / 2) {
      exemptBytes.addAndGet(-bytes);
      return () -> {};
    }
    giveBack(bytes);
    return () -> {
      exemptBytes.addAndGet(-bytes);
      take(bytes);
    };
  }

  /** Has the waiter told once, at the next good moment. */
  void await(Waiter waiter) {
    waiters.add(waiter);
    // It may have come free before the waiter was in the queue.
    wakeIfFree();
  }

  /** As {@link #await}, for one to whom the room that there is now is too little. */
  void awaitMore(Waiter waiter) {
    waiters.add(waiter);
  }

  /** Takes a waiter out that is gone. */
  void forget(Waiter waiter) {
    waiters.remove(waiter);
    endOverdraft(waiter);
  }

  /** Tells the waiters if there is any room at all. */
  void wakeIfFree() {
    if (!isExhausted()) {
      wakeAll();
    }
  }

  /** Whether this one may read on although the memory is exhausted. */
  @SuppressWarnings("ReferenceEquality")
  boolean tryOverdraft(Waiter waiter) {
    return overdrawing.compareAndSet(null, waiter) || overdrawing.get() == waiter;
  }

  /** Lets another one overdraw, if this one did. */
  @SuppressWarnings("ReferenceEquality")
  void endOverdraft(Waiter waiter) {
    if (overdrawing.get() == waiter) {
      overdrawing.set(null);
      wakeAll();
    }
  }

  private void wakeAll() {
    Waiter waiter = waiters.poll();
    while (waiter != null) {
      wakeUps.incrementAndGet();
      waiter.memoryFreed();
      waiter = waiters.poll();
    }
  }
}
