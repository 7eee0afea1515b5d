package io.barnabas.log.folder;

import java.util.Arrays;

/** Distinguishes a corrupt id from a different id: two random ids differ in most characters. */
public final class GarbledIdCheck {
  private static final int MAX_CHARS = 2;

  private GarbledIdCheck() {}

  /** Whether two texts differ, but only in one short stretch. */
  public static boolean isGarbled(String found, String expected) {
    int same = Arrays.mismatch(found.toCharArray(), expected.toCharArray());
    return same >= 0
        && found.endsWith(expected.substring(Math.min(expected.length(), same + MAX_CHARS)));
  }
}
