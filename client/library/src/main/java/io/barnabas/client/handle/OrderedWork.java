package io.barnabas.client.handle;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Semaphore;

/**
 * Runs work on virtual threads, so many pieces at a time. Pieces with equal keys run one after the
 * other, in the order they came. Any thread.
 */
final class OrderedWork {
  private final Semaphore permits;

  /** What waits behind a piece that runs, by key. */
  private final Map<Object, Queue<Runnable>> waiting = new HashMap<>();

  OrderedWork(int atOnce) {
    permits = new Semaphore(atOnce);
  }

  /** Begins the work, or puts it behind what runs for the same key. */
  void add(Object key, Runnable work) {
    synchronized (waiting) {
      Queue<Runnable> behind = waiting.get(key);
      if (behind != null) {
        behind.add(work);
        return;
      }
      waiting.put(key, new ArrayDeque<>(1));
    }
    Thread.ofVirtual().name("barnabas-handler").start(() -> runAll(key, work));
  }

  private void runAll(Object key, Runnable first) {
    Runnable next = first;
    while (next != null) {
      permits.acquireUninterruptibly();
      try {
        next.run();
      } finally {
        permits.release();
      }
      next = next(key);
    }
  }

  private @org.jspecify.annotations.Nullable Runnable next(Object key) {
    synchronized (waiting) {
      Queue<Runnable> behind = waiting.get(key);
      Runnable next = behind == null ? null : behind.poll();
      if (next == null) {
        waiting.remove(key);
      }
      return next;
    }
  }
}
