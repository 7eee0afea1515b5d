package io.barnabas.environment;

import java.io.IOException;
import java.util.function.LongConsumer;

/**
 * The page cache state of one open file. Tracks which cached bytes were verified, so that they can
 * be sent without another check. The default methods treat nothing as verified, which is always
 * safe.
 */
public interface FileCache {
  FileCache UNKNOWN = new FileCache() {};

  /** Below this size, verifying a range again costs no more than tracking it. */
  int MIN_VERIFIED_BYTES = 32 << 10;

  /** The maximum number of bytes to read after one call of {@link #beforeRead}. */
  int MAX_READ_BYTES = 4 << 20;

  /** The end of the verified range at the position, or the position itself if there is none. */
  default long verifiedEnd(long position) {
    return position;
  }

  /**
   * Whether a range is in memory and unchanged since it was verified. May be called from any
   * thread, because both this check and a read of such a range are fast.
   */
  default boolean isVerified(long start, long end) {
    return false;
  }

  /**
   * Call before a read that may reach the device. The read can reload evicted pages, and reloaded
   * pages must not count as verified.
   */
  default void beforeRead(long position) {}

  /**
   * Like {@link #beforeRead}, for a read that verifies the data. Pass the end position of the
   * intact bytes to the returned callback.
   */
  default LongConsumer verifying(long start) {
    return end -> {};
  }

  /** Starts a background read of exactly this range. */
  default void willRead(long position, int sizeBytes) {}

  /** Starts background write-back of a range. Does not make the range durable. */
  default void startWriteBack(long position, long sizeBytes) {}

  /**
   * Waits until the write-back of a range has ended. Does not make the range durable.
   *
   * @throws IOException if a write-back of the file has failed, which a later sync may not report
   *     again
   */
  default void awaitWriteBack(long position, long sizeBytes) throws IOException {}

  /**
   * Writes a range back, with only one piece at the device at a time. Fails like {@link
   * #awaitWriteBack}.
   */
  default void writeBack(long start, long end, DiskMeter meter) throws IOException {
    for (long at = start; at < end; ) {
      long next = Math.min(end, (at & -Volume.BLOCK_BYTES) + meter.pieceBytes());
      startWriteBack(at, next - at);
      awaitWriteBack(at, next - at);
      at = next;
    }
  }
}
