package io.barnabas.protocol.login;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/** The client's side of SCRAM (RFC 5802). */
public final class ScramClient implements ClientExchange {
  private static final String NO_BINDING = "n,,";

  private final ScramMechanism mechanism;
  private final Salting password;
  private final String user;
  private final String nonce;
  private final String first;
  private byte @Nullable [] serverSignature;
  private boolean complete;

  /** Gives the salted password, perhaps from memory. */
  @FunctionalInterface
  public interface Salting {
    byte[] salt(byte[] salt, int iterations);
  }

  /**
   * @param isToken whether name and password are those of a delegation token
   */
  public ScramClient(
      ScramMechanism mechanism, String user, Salting password, String nonce, boolean isToken) {
    this.mechanism = mechanism;
    this.password = password;
    this.user = user;
    this.nonce = nonce;
    first =
        "n="
            + ScramMessage.escape(user)
            + ",r="
            + nonce
            + (isToken ? "," + ScramMessage.OF_TOKEN : "");
  }

  @Override
  public String mechanism() {
    return mechanism.saslName();
  }

  @Override
  public String user() {
    return user;
  }

  @Override
  public byte[] first() {
    return (NO_BINDING + first).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] answer(byte[] token) throws LoginRefusedException {
    ScramMessage message = ScramMessage.parse(token);
    if (serverSignature == null) {
      return prove(message).getBytes(StandardCharsets.UTF_8);
    }
    if (!MessageDigest.isEqual(serverSignature, message.bytes('v'))) {
      throw new LoginRefusedException("The server does not know the password");
    }
    complete = true;
    return new byte[0];
  }

  private String prove(ScramMessage challenge) throws LoginRefusedException {
    int iterations = iterations(challenge.text('i'));
    if (!challenge.text('r').startsWith(nonce)) {
      throw new LoginRefusedException("The server's nonce does not match");
    }
    byte[] salted = password.salt(challenge.bytes('s'), iterations);
    String binding = ScramMessage.base64(NO_BINDING.getBytes(StandardCharsets.UTF_8));
    String last = "c=" + binding + ",r=" + challenge.text('r');
    String transcript = first + "," + challenge.text() + "," + last;
    byte[] proof = mechanism.sign(salted, "Client Key");
    ScramMechanism.xor(proof, mechanism.sign(mechanism.hash(proof), transcript));
    serverSignature = mechanism.sign(mechanism.sign(salted, "Server Key"), transcript);
    return last + ",p=" + ScramMessage.base64(proof);
  }

  /** Few would let a false server guess the password, and too many would keep us busy. */
  private static int iterations(String text) throws LoginRefusedException {
    try {
      int iterations = Integer.parseInt(text);
      if (iterations >= ScramMechanism.MIN_ITERATIONS && iterations <= 10_000_000) {
        return iterations;
      }
    } catch (NumberFormatException e) {
      throw new LoginRefusedException("Invalid SCRAM message format: i=" + text);
    }
    throw new LoginRefusedException("The server asks for " + text + " iterations");
  }

  @Override
  public boolean isComplete() {
    return complete;
  }
}
