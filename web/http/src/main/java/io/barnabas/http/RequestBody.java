package io.barnabas.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Passes a request body from the event loop to a handler. The socket is read only as fast as the
 * handler reads.
 */
final class RequestBody extends InputStream {
  static final int AHEAD_BYTES = 16 << 10;
  static final int MAX_AHEAD_BYTES = 256 << 10;

  /** The memory overhead of each queued piece. */
  private static final int PIECE_BYTES = 96;

  private final Queue<ByteBuffer> pieces = new ArrayDeque<>(2);
  private final Runnable demand;
  private final long maxPatienceNs;
  private long patienceNs;
  private long earnedNsPerByte;
  private int queuedBytes;
  private long readBytes;
  private boolean isComplete;
  private boolean isBroken;
  private boolean hasDemanded;
  private boolean isWanted;

  /**
   * @param patience the total time that the reader may wait for the client
   * @param demand called when the reader has consumed all queued bytes
   */
  RequestBody(Duration patience, Runnable demand) {
    this.maxPatienceNs = patience.toNanos();
    this.patienceNs = maxPatienceNs;
    this.demand = demand;
  }

  /** Queues a piece, and returns whether there is room for more. */
  synchronized boolean offer(byte[] piece, boolean isLast) {
    if (piece.length > 0) {
      pieces.add(ByteBuffer.wrap(piece));
      queuedBytes += piece.length + PIECE_BYTES;
    }
    isComplete = isLast;
    hasDemanded = false;
    notifyAll();
    // Each pause costs two thread switches. A handler that has read much has reserved memory.
    return queuedBytes < Math.clamp(readBytes / 4, AHEAD_BYTES, MAX_AHEAD_BYTES);
  }

  /** Lets a body of any size arrive, at a rate of at least 16 KB a second. */
  synchronized void renewPatienceWithProgress() {
    earnedNsPerByte = TimeUnit.SECONDS.toNanos(1) / AHEAD_BYTES;
  }

  /** Signals that no more data will arrive. */
  synchronized void breakOff() {
    isBroken = !isComplete;
    notifyAll();
  }

  /** Whether the handler has begun to read. */
  synchronized boolean isWanted() {
    return isWanted;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public synchronized int read(byte[] into, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    isWanted = true;
    while (pieces.isEmpty()) {
      if (isComplete) {
        return -1;
      }
      await();
    }
    ByteBuffer piece = pieces.element();
    int count = Math.min(length, piece.remaining());
    piece.get(into, offset, count);
    readBytes += count;
    patienceNs = Math.min(maxPatienceNs, patienceNs + count * earnedNsPerByte);
    if (!piece.hasRemaining()) {
      queuedBytes -= pieces.remove().capacity() + PIECE_BYTES;
    }
    return count;
  }

  private void await() throws IOException {
    if (isBroken || patienceNs <= 0) {
      throw new ClientGoneException("the request's body is incomplete");
    }
    if (!hasDemanded) {
      hasDemanded = true;
      demand.run();
    }
    long startNs = System.nanoTime();
    try {
      TimeUnit.NANOSECONDS.timedWait(this, patienceNs);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientGoneException("the server is closing");
    }
    patienceNs -= System.nanoTime() - startNs;
  }
}
