package io.barnabas.objectstore;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * When a request last advanced. The request's thread reports bytes, and the timer asks. It is a
 * scoped value because the SDK stands between a request and its connection.
 */
public final class Progress {
  static final ScopedValue<Progress> CURRENT = ScopedValue.newInstance();

  /** An answer that brings less than this in a whole timeout has stalled. */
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

  /** Of this thread's request. On a library's own thread, one that nobody watches. */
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

  /** An upload's first burst does not count: the buffers before a dead store take it too. */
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

  /** A request that waits for its turn advances with those that run. */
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
