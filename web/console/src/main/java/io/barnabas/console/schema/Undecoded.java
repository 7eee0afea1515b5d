package io.barnabas.console.schema;

/**
 * The keys and values that a scan had to take as bytes, although they seem to name a schema.
 *
 * @param reason of the first one
 */
public record Undecoded(long count, String reason) {
  public static final Undecoded NONE = new Undecoded(0, "");

  /** Counts that one too, if it is such. */
  public Undecoded and(Decoded decoded) {
    return decoded instanceof Decoded.Unresolved(String why)
        ? new Undecoded(count + 1, count == 0 ? why : reason)
        : this;
  }
}
