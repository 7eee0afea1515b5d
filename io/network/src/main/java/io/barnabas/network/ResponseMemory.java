package io.barnabas.network;

import java.util.concurrent.atomic.AtomicLong;

/** The memory of responses that their sockets have not taken yet, and its limit. Any thread. */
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

  /** From here on slow readers get no further responses, and TLS encrypts less ahead. */
  boolean isShort() {
    return usedBytes() > maxBytes / 3;
  }

  boolean isExceeded() {
    return usedBytes() > maxBytes;
  }
}
