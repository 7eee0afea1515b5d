package io.barnabas.schema.value;

import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.schema.limit.ValueTooLargeException;

/**
 * Estimates a value's size as objects and as JSON before it is decoded, because a few bytes can
 * encode billions of elements.
 */
final class DecodedSize {
  private static final int MAX_DEPTH = 200;
  private static final int VALUE_BYTES = 128;

  /** Allows for copies of a string and for its escapes. */
  private static final int BYTES_PER_CHARACTER = 8;

  private static final long SHARE_BYTES =
      new ResourceBudget(Runtime.getRuntime().maxMemory(), 1, 1, 1).of(Share.CONSOLE);

  /** Five times the largest message that the console turns into a tree. */
  private static final long MAX_BYTES = 5L * Math.clamp(SHARE_BYTES / 32, 2 << 20, 64 << 20);

  private long leftBytes = MAX_BYTES;

  void addValues(long count, int depth) throws ValueTooLargeException {
    if (depth > MAX_DEPTH) {
      throw new ValueTooLargeException();
    }
    take(count * VALUE_BYTES);
  }

  void addText(int length) throws ValueTooLargeException {
    take((long) length * BYTES_PER_CHARACTER);
  }

  private void take(long bytes) throws ValueTooLargeException {
    leftBytes -= bytes;
    if (leftBytes < 0) {
      throw new ValueTooLargeException();
    }
  }
}
