package io.barnabas.network;

/** Tells a client that sends its request from one that has stopped halfway. One shard. */
final class ReadProgress {
  /** A byte now and then does not keep a claim on memory alive. */
  private static final int MIN_BYTES = 16 * 1024;

  private int lastPendingBytes;
  private long movedNs;

  /** A frame is complete, or the connection is not being read. */
  void reset(long nowNs) {
    lastPendingBytes = 0;
    movedNs = nowNs;
  }

  /** For how long the unfinished frame has hardly grown. */
  long stalledMs(int pendingBytes, long nowNs) {
    if (pendingBytes == 0 || pendingBytes - lastPendingBytes >= MIN_BYTES) {
      lastPendingBytes = pendingBytes;
      movedNs = nowNs;
    }
    return (nowNs - movedNs) / 1_000_000;
  }
}
