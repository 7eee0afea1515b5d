package io.barnabas.console.schema;

/**
 * Counts the keys and values that a scan could not decode although they seem to have a schema id.
 *
 * @param reason why the first of them could not be decoded
 */
public record Undecoded(long count, String reason) {
  public static final Undecoded NONE = new Undecoded(0, "");

  /** Adds {@code decoded} to the count if it is unresolved. */
  public Undecoded and(Decoded decoded) {
    return decoded instanceof Decoded.Unresolved(String why)
        ? new Undecoded(count + 1, count == 0 ? why : reason)
        : this;
  }
}
