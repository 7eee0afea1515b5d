package io.barnabas.environment;

import io.barnabas.environment.ObjectStoreException.Reason;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The keys that every {@link ObjectStore} takes: names of up to 255 visible ASCII characters, as a
 * folder can hold them. Names that begin with a tilde are the store's own.
 */
@Internal
public final class ObjectKeys {
  private static final Pattern NAME = Pattern.compile("(?!~|\\.\\.?$)[!-~&&[^\\\\]]{1,255}");

  private ObjectKeys() {}

  public static boolean isValid(String key) {
    return Arrays.stream(key.split("/", -1)).allMatch(NAME.asMatchPredicate());
  }

  /** Returns the key, or throws {@code MISCONFIGURED}. */
  public static String checked(String key) {
    if (!isValid(key)) {
      throw new ObjectStoreException(Reason.MISCONFIGURED, "not a valid object key: " + key);
    }
    return key;
  }
}
