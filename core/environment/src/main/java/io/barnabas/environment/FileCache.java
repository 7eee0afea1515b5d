package io.barnabas.environment;

import java.util.function.LongConsumer;

/**
 * The page cache as it holds one open file. It remembers which bytes were verified, so that they
 * can be sent without another check. The defaults know nothing, which is always safe.
 */
@Internal
public interface FileCache {
  FileCache UNKNOWN = new FileCache() {};

  /** Fewer bytes are verified again as quickly as they are remembered. */
  int MIN_VERIFIED_BYTES = 32 << 10;

  /** So much may be read after one call of {@link #beforeRead}. */
  int MAX_READ_BYTES = 4 << 20;

  /** Where the remembered bytes from a position on end; the position if there are none. */
  default long verifiedEnd(long position) {
    return position;
  }

  /**
   * Whether a range is in memory, unchanged since it was verified. Any thread: it is brief, and so
   * is a read of such a range.
   */
  default boolean isVerified(long start, long end) {
    return false;
  }

  /**
   * To be called before a read that may go to the device: that can bring evicted pages back, which
   * must then not pass for verified.
   */
  default void beforeRead(long position) {}

  /** As {@link #beforeRead}, for a verification. The result takes the end of the intact bytes. */
  default LongConsumer verifying(long start) {
    return end -> {};
  }

  /** Has a range read in the background, and no more than that. */
  default void willRead(long position, int sizeBytes) {}

  /** Has a range written in the background. That makes nothing durable. */
  default void startWriteBack(long position, long sizeBytes) {}
}
