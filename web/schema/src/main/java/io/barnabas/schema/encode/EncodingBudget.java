package io.barnabas.schema.encode;

/**
 * Limits the total encoded size of one request, because schema defaults can greatly expand a small
 * input. Not thread-safe.
 */
public final class EncodingBudget {
  private static final int MAX_DEPTH = 200;
  private static final int CANDIDATES_PER_BYTE = 16;

  private final long maxBytes;
  private long usedBytes;

  public EncodingBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Charges one byte per value, even for a value that encodes to nothing. */
  void countValue(int depth) throws EncodingException {
    if (depth > MAX_DEPTH) {
      throw new EncodingException("nested deeper than the limit of " + MAX_DEPTH);
    }
    count(1);
  }

  /**
   * Charges for searching a wide schema's fields or branches, which takes time even for a small
   * value.
   */
  void countSearch(int candidates) throws EncodingException {
    count(candidates / CANDIDATES_PER_BYTE);
  }

  void count(long bytes) throws EncodingException {
    usedBytes += bytes;
    if (usedBytes > maxBytes) {
      throw new EncodingException(
          "the encoded records exceed the limit of " + maxBytes + " bytes; send fewer at once");
    }
  }
}
