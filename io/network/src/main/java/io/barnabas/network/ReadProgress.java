package io.barnabas.network;

/** Detects a client that has stalled halfway through sending a request. Confined to one shard. */
final class ReadProgress {
  /**
   * The minimum growth that counts as progress, so that a client can't hold memory by trickling
   * bytes.
   */
  private static final int MIN_BYTES = 16 * 1024;

  private int lastPendingBytes;
  private long movedNs;

  /** Called when a frame is complete, or while the connection is not being read. */
  void reset(long nowNs) {
    lastPendingBytes = 0;
    movedNs = nowNs;
  }

  /** How long ago the incomplete frame last grew by {@link #MIN_BYTES}. */
  long stalledMs(int pendingBytes, long nowNs) {
    if (pendingBytes == 0 || pendingBytes - lastPendingBytes >= MIN_BYTES) {
      lastPendingBytes = pendingBytes;
      movedNs = nowNs;
    }
    return (nowNs - movedNs) / 1_000_000;
  }
}
