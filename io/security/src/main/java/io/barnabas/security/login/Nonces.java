package io.barnabas.security.login;

import java.security.SecureRandom;
import java.util.Base64;

/** Gives texts that nobody can guess. Any thread. */
public final class Nonces {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int BYTES = 18;

  private Nonces() {}

  /** Letters and digits, and two signs that SCRAM allows. */
  public static String next() {
    return Base64.getEncoder().encodeToString(nextBytes(BYTES));
  }

  public static byte[] nextBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
