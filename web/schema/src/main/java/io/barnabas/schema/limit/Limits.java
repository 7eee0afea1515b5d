package io.barnabas.schema.limit;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The limits that all formats share. */
public final class Limits {
  public static final int MAX_CHARACTERS = 1 << 20;
  public static final int MAX_CHARACTERS_WITH_REFERENCES = 4 << 20;
  public static final int MAX_REFERENCES = 500;
  public static final int MAX_REFERENCE_DEPTH = 100;
  public static final int MAX_JSON_DEPTH = 200;
  public static final int MAX_JSON_VALUES = 100_000;
  public static final int MAX_NAME_CHARACTERS = 500;

  private Limits() {}

  /** Refuses an amount above its limit. {@code what} is a plural, such as "fields". */
  public static void check(long amount, long limit, String what) throws InvalidSchemaException {
    if (amount > limit) {
      throw new InvalidSchemaException("The schema exceeds the limit of " + limit + " " + what);
    }
  }

  /** Shortens a text that quotes a user's schema or data. */
  public static String abbreviate(String text, int maxCharacters) {
    if (text.length() <= maxCharacters) {
      return text;
    }
    int half = maxCharacters / 2;
    String shortened = text.substring(0, half) + "..." + text.substring(text.length() - half);
    // Re-encoding replaces any split surrogate pair, which JSON writers would reject.
    return new String(shortened.getBytes(UTF_8), UTF_8);
  }
}
