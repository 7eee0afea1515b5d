package io.barnabas.objectstore;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Tracks when a request last made progress. The request's thread reports transferred bytes, and the
 * timeout timer polls. Passed as a scoped value, because the SDK sits between a request and its
 * connection.
 */
public final class Progress {
  static final ScopedValue<Progress> CURRENT = ScopedValue.newInstance();

  /** A response that delivers fewer bytes than this within the timeout counts as stalled. */
  private static final int STEP_BYTES = 4096;

  private final AtomicLong queueAdvancedNs;
  private final long checkIntervalNs;
  private long advancedNs = System.nanoTime();
  private boolean isRunning;
  private boolean isAborted;
  private Runnable disconnect = () -> {};
  private long receivedBytes;
  private long uploadBeganNs = advancedNs;
  private volatile LongSupplier sendQueue = () -> -1;
  private long unacknowledgedBytes = -1;

  Progress(AtomicLong queueAdvancedNs, long checkIntervalNs) {
    this.queueAdvancedNs = queueAdvancedNs;
    this.checkIntervalNs = checkIntervalNs;
  }

  /**
   * The progress of this thread's request, or an unmonitored instance on a library's own thread.
   */
  public static Progress current() {
    return CURRENT.isBound() ? CURRENT.get() : new Progress(new AtomicLong(), 0);
  }

  /** Begins an HTTP exchange, unless the request has failed. */
  public synchronized void beginExchange(Runnable disconnect) {
    if (isAborted) {
      throw new ObjectStoreException(Reason.UNAVAILABLE, "the request has expired");
    }
    this.disconnect = disconnect;
    sendQueue = () -> -1;
  }

  /** The supplier gives the bytes that the peer has not acknowledged, or -1. */
  public synchronized void beginUpload(LongSupplier sendQueue) {
    this.sendQueue = sendQueue;
    uploadBeganNs = System.nanoTime();
    unacknowledgedBytes = -1;
  }

  /**
   * Records sent bytes. Ignores the first burst, which buffers accept even if the store is dead.
   */
  public synchronized void sent() {
    if (isPastFirstBurst()) {
      advance();
    }
  }

  private boolean isPastFirstBurst() {
    return System.nanoTime() - uploadBeganNs > checkIntervalNs;
  }

  public synchronized void received(int bytes) {
    receivedBytes += bytes;
    if (receivedBytes >= STEP_BYTES) {
      receivedBytes = 0;
      advance();
    }
  }

  public synchronized void advance() {
    advancedNs = System.nanoTime();
    queueAdvancedNs.set(advancedNs);
  }

  synchronized boolean isRunning() {
    return isRunning;
  }

  synchronized void start() {
    advancedNs = System.nanoTime() - stalledNs();
    isRunning = true;
  }

  /** The time without progress. A queued request shares the progress of the running requests. */
  synchronized long stalledNs() {
    long nowNs = System.nanoTime();
    return Math.min(nowNs - advancedNs, isRunning ? Long.MAX_VALUE : nowNs - queueAdvancedNs.get());
  }

  void sampleSendQueue() {
    long bytes = stalledNs() < checkIntervalNs / 2 ? -1 : sendQueue.getAsLong();
    synchronized (this) {
      if (bytes >= 0 && isPastFirstBurst()) {
        if (unacknowledgedBytes >= 0 && bytes != unacknowledgedBytes) {
          advance();
        }
        unacknowledgedBytes = bytes;
      }
    }
  }

  /** Closes the connection, which frees the request's thread. */
  void abort() {
    Runnable last;
    synchronized (this) {
      isAborted = true;
      last = disconnect;
    }
    last.run();
  }
}
