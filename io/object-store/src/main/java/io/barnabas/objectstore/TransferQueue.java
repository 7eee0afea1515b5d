package io.barnabas.objectstore;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Schedules a store's reads, or its writes, on threads that exit when idle. Large transfers share a
 * window of bytes in flight: the measured throughput times half the timeout. Small requests bypass
 * the window, and have one extra thread.
 */
final class TransferQueue {
  static final int IDLE_SECONDS = 10;
  private static final int SMALL_BYTES = 256 << 10;

  /** A safety limit only, because callers bound their own requests. */
  private static final int MAX_QUEUED = 10_000;

  /** When any request of this queue last made progress. */
  final AtomicLong advancedNs = new AtomicLong(System.nanoTime());

  private final Queue<Transfer> small = new ArrayDeque<>();
  private final Queue<Transfer> large = new ArrayDeque<>();
  private final ThreadPoolExecutor pool;
  private final int threads;
  private final long windowNs;
  private final long firstWindowBytes;
  private long windowBytes;
  private long runningBytes;
  private long deliveredBytes;
  private int runningSmall;
  private int runningLarge;

  interface Transfer {
    /** The size of the transfer, or zero if unknown. */
    int sizeBytes();

    /** Runs the transfer, and returns whether it succeeded. Blocking. */
    boolean run();
  }

  TransferQueue(ThreadFactory factory, int threads, long timeoutNs, long firstWindowBytes) {
    this.threads = threads;
    windowNs = timeoutNs / 2;
    this.firstWindowBytes = firstWindowBytes;
    windowBytes = firstWindowBytes;
    pool =
        new ThreadPoolExecutor(
            threads + 1,
            threads + 1,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            factory);
    pool.allowCoreThreadTimeOut(true);
  }

  /** False if the queue is full or closed. */
  synchronized boolean offer(Transfer transfer) {
    if (isClosed() || small.size() + large.size() >= MAX_QUEUED) {
      return false;
    }
    queueOf(transfer).add(transfer);
    dispatch();
    return true;
  }

  synchronized void remove(Transfer transfer) {
    queueOf(transfer).remove(transfer);
  }

  private Queue<Transfer> queueOf(Transfer transfer) {
    return transfer.sizeBytes() > SMALL_BYTES ? large : small;
  }

  /** If both small and large transfers are waiting, the kind with fewer running goes first. */
  private void dispatch() {
    while (!isClosed()) {
      boolean hasThread = runningSmall + runningLarge < threads;
      boolean smallFits = !small.isEmpty() && (hasThread || runningSmall == 0);
      boolean largeFits = !large.isEmpty() && hasThread && runningBytes < windowBytes;
      if (largeFits && (!smallFits || runningLarge <= runningSmall)) {
        startLarge(large.remove());
      } else if (smallFits) {
        runningSmall++;
        start(small.remove(), _ -> runningSmall--);
      } else {
        return;
      }
    }
  }

  private void startLarge(Transfer transfer) {
    long startNs = System.nanoTime();
    long deliveredBefore = deliveredBytes;
    runningLarge++;
    runningBytes += transfer.sizeBytes();
    start(
        transfer,
        succeeded -> {
          runningLarge--;
          runningBytes -= transfer.sizeBytes();
          deliveredBytes += succeeded ? transfer.sizeBytes() : 0;
          double windows = (double) (System.nanoTime() - startNs) / windowNs;
          // A quick failure says nothing about the bandwidth.
          if (succeeded || windows > 1) {
            windowBytes = Math.max(1, (long) ((deliveredBytes - deliveredBefore) / windows));
          }
        });
  }

  private void start(Transfer transfer, Consumer<Boolean> ended) {
    pool.execute(
        () -> {
          boolean succeeded = false;
          try {
            succeeded = transfer.run();
          } finally {
            synchronized (this) {
              ended.accept(succeeded);
              dispatch();
            }
          }
        });
  }

  /** Whether the transfer is large, and the measured window is no larger than the initial one. */
  synchronized boolean mayBeSlow(Transfer transfer) {
    return transfer.sizeBytes() > SMALL_BYTES && windowBytes <= firstWindowBytes;
  }

  boolean isClosed() {
    return pool.isShutdown();
  }

  synchronized void close() {
    pool.shutdown();
  }
}
