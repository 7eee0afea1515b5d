package io.barnabas.log.directory;

import java.util.Arrays;

/** Tells a corrupt id from another one: two random ids differ nearly everywhere. */
final class Garbling {
  private static final int MAX_CHARS = 2;

  private Garbling() {}

  /** Whether two texts differ, but only in one short stretch. */
  static boolean isGarbled(String found, String expected) {
    int same = Arrays.mismatch(found.toCharArray(), expected.toCharArray());
    return same >= 0
        && found.endsWith(expected.substring(Math.min(expected.length(), same + MAX_CHARS)));
  }
}
