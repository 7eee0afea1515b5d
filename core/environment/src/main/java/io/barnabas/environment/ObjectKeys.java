package io.barnabas.environment;

import io.barnabas.environment.ObjectStoreException.Reason;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Validates {@link ObjectStore} keys. Each slash-separated name has up to 255 visible ASCII
 * characters, so that it can be a file name. Names that start with a tilde are reserved for the
 * store.
 */
public final class ObjectKeys {
  private static final Pattern NAME = Pattern.compile("(?!~|\\.\\.?$)[!-~&&[^\\\\]]{1,255}");

  private ObjectKeys() {}

  public static boolean isValid(String key) {
    return Arrays.stream(key.split("/", -1)).allMatch(NAME.asMatchPredicate());
  }

  /** Returns the key if it is valid, and otherwise throws with reason {@code MISCONFIGURED}. */
  public static String checked(String key) {
    if (!isValid(key)) {
      throw new ObjectStoreException(Reason.MISCONFIGURED, "not a valid object key: " + key);
    }
    return key;
  }
}
