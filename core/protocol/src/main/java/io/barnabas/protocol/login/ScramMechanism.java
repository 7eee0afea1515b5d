package io.barnabas.protocol.login;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The two kinds of SCRAM that Kafka has, and their arithmetic (RFC 5802). */
public enum ScramMechanism {
  SCRAM_SHA_256((byte) 1, "SHA-256", "HmacSHA256"),
  SCRAM_SHA_512((byte) 2, "SHA-512", "HmacSHA512");

  /** Fewer are refused everywhere. */
  public static final int MIN_ITERATIONS = 4_096;

  /** More are refused by the controller, as they would cost clients too much. */
  public static final int MAX_ITERATIONS = 16_384;

  private static final byte[] FIRST_BLOCK = {0, 0, 0, 1};

  private final byte id;
  private final String digest;
  private final String mac;

  ScramMechanism(byte id, String digest, String mac) {
    this.id = id;
    this.digest = digest;
    this.mac = mac;
  }

  /** Its number on the wire and in records. */
  public byte id() {
    return id;
  }

  /** As SASL and people call it: {@code SCRAM-SHA-256}. */
  public String saslName() {
    return name().replace('_', '-');
  }

  public static Optional<ScramMechanism> forId(int id) {
    return Arrays.stream(values()).filter(mechanism -> mechanism.id == id).findFirst();
  }

  public static Optional<ScramMechanism> forName(String saslName) {
    return Arrays.stream(values())
        .filter(mechanism -> mechanism.saslName().equals(saslName))
        .findFirst();
  }

  public byte[] hash(byte[] bytes) {
    try {
      return MessageDigest.getInstance(digest).digest(bytes);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  byte[] sign(byte[] key, String text) {
    return sign(key, text.getBytes(StandardCharsets.UTF_8));
  }

  private byte[] sign(byte[] key, byte[] bytes) {
    return macOf(key).doFinal(bytes);
  }

  private Mac macOf(byte[] key) {
    try {
      Mac result = Mac.getInstance(mac);
      result.init(new SecretKeySpec(key, mac));
      return result;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** PBKDF2 with one block, which the RFC calls Hi. Takes milliseconds, on purpose. */
  public byte[] salt(String password, byte[] salt, int iterations) {
    Mac keyed = macOf(password.getBytes(StandardCharsets.UTF_8));
    keyed.update(salt);
    byte[] last = keyed.doFinal(FIRST_BLOCK);
    byte[] result = last.clone();
    for (int i = 1; i < iterations; i++) {
      last = keyed.doFinal(last);
      xor(result, last);
    }
    return result;
  }

  static void xor(byte[] target, byte[] other) {
    for (int i = 0; i < target.length; i++) {
      target[i] ^= other[i];
    }
  }
}
