package io.barnabas.registry.store;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/** When a request stops waiting. */
record Deadline(long atNs) {
  static Deadline inMs(long ms) {
    return new Deadline(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms));
  }

  boolean hasPassed() {
    return System.nanoTime() - atNs >= 0;
  }

  /** Returns false if the deadline passes before the lock is acquired. */
  boolean acquire(Lock lock) {
    try {
      return lock.tryLock(atNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  static void pauseMs(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  static RegistryException interrupted() {
    Thread.currentThread().interrupt();
    return RegistryError.UNAVAILABLE.because("The schema registry is shutting down");
  }
}
