package io.barnabas.schema.encode;

/** Bounds all that one request encodes: a schema's defaults can make much of little. One thread. */
public final class EncodingBudget {
  private static final int MAX_DEPTH = 200;
  private static final int CANDIDATES_PER_BYTE = 16;

  private final long maxBytes;
  private long usedBytes;

  public EncodingBudget(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** A value costs a byte even if it takes none. */
  void countValue(int depth) throws EncodingException {
    if (depth > MAX_DEPTH) {
      throw new EncodingException("nested deeper than the limit of " + MAX_DEPTH);
    }
    count(1);
  }

  /** Going through the fields or branches of a wide schema takes time, whatever the value. */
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
