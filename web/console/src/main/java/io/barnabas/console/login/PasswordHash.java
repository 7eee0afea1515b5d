package io.barnabas.console.login;

import io.barnabas.security.login.Nonces;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * What is kept of a password: enough to recognize it, and too little to find it out (PBKDF2).
 *
 * @param iterations how much work a guess is
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PasswordHash(int iterations, byte[] salt, byte[] hash) {
  /** What OWASP recommends for SHA-512. */
  private static final int ITERATIONS = 210_000;

  private static final String METHOD = "pbkdf2-sha512";
  private static final int SALT_BYTES = 16;
  private static final int HASH_BITS = 256;

  static PasswordHash of(String password) {
    byte[] salt = Nonces.nextBytes(SALT_BYTES);
    return new PasswordHash(ITERATIONS, salt, derive(password, salt, ITERATIONS));
  }

  private static byte[] derive(String password, byte[] salt, int iterations) {
    PBEKeySpec key = new PBEKeySpec(password.toCharArray(), salt, iterations, HASH_BITS);
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(key).getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has PBKDF2", e);
    } finally {
      key.clearPassword();
    }
  }

  boolean isOf(String password) {
    return MessageDigest.isEqual(hash, derive(password, salt, iterations));
  }

  /** One line, which {@link #parse} reads. */
  String text() {
    Base64.Encoder base64 = Base64.getEncoder();
    return String.join(
        ":",
        METHOD,
        Integer.toString(iterations),
        base64.encodeToString(salt),
        base64.encodeToString(hash));
  }

  /**
   * Reads what {@link #text} wrote.
   *
   * @throws IllegalArgumentException if it is something else
   */
  static PasswordHash parse(String text) {
    String[] parts = text.strip().split(":", -1);
    if (parts.length != 4 || !parts[0].equals(METHOD)) {
      throw new IllegalArgumentException("no hash of a password");
    }
    Base64.Decoder base64 = Base64.getDecoder();
    return new PasswordHash(
        Integer.parseInt(parts[1]), base64.decode(parts[2]), base64.decode(parts[3]));
  }
}
