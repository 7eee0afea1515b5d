package io.barnabas.environment;

/** Counts the device traffic of one class of work. Thread-safe. */
public interface DiskMeter {
  /** Cloud volumes count a larger transfer as several requests. */
  int REQUEST_BYTES = 256 << 10;

  int MAX_PIECE_BYTES = 4 * REQUEST_BYTES;

  DiskMeter NONE = unused -> {};

  /** Counts one transfer. A sync that moves only metadata has 0 bytes. */
  void count(long bytes);

  /**
   * The most that background work should have at the device at once, since commits queue behind it.
   */
  default int pieceBytes() {
    return MAX_PIECE_BYTES;
  }
}
