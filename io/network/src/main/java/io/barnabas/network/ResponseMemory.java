package io.barnabas.network;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks and limits the memory of responses that are not yet written to their sockets. Thread-safe.
 */
final class ResponseMemory {
  private final long maxBytes;
  private final AtomicLong usedBytes = new AtomicLong();

  ResponseMemory(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  long maxBytes() {
    return maxBytes;
  }

  long usedBytes() {
    return usedBytes.get();
  }

  void add(long bytes) {
    usedBytes.addAndGet(bytes);
  }

  /**
   * While this is true, slow readers get no further responses, and TLS encrypts less data in
   * advance.
   */
  boolean isShort() {
    return usedBytes() > maxBytes / 3;
  }

  boolean isExceeded() {
    return usedBytes() > maxBytes;
  }
}
