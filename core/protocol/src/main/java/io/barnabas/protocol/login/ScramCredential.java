package io.barnabas.protocol.login;

import io.barnabas.protocol.metadata.UserScramCredentialRecord;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * What a server keeps of a password: enough to check it, too little to log in with. Its arrays are
 * not to be changed.
 */
public final class ScramCredential {
  private final ScramMechanism mechanism;
  private final byte[] salt;
  private final byte[] storedKey;
  private final byte[] serverKey;
  private final int iterations;

  /**
   * @param storedKey the hash of the client's key
   * @param serverKey by which the server shows that it knows the user
   */
  public ScramCredential(
      ScramMechanism mechanism, byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
    this.mechanism = mechanism;
    this.salt = salt;
    this.storedKey = storedKey;
    this.serverKey = serverKey;
    this.iterations = iterations;
  }

  public byte[] salt() {
    return salt;
  }

  public byte[] storedKey() {
    return storedKey;
  }

  public byte[] serverKey() {
    return serverKey;
  }

  public int iterations() {
    return iterations;
  }

  /** Of a password; takes milliseconds. */
  public static ScramCredential of(
      ScramMechanism mechanism, String password, byte[] salt, int iterations) {
    return ofSalted(mechanism, mechanism.salt(password, salt, iterations), salt, iterations);
  }

  /** Of a password that was salted already, as it is sent to the controller. */
  public static ScramCredential ofSalted(
      ScramMechanism mechanism, byte[] saltedPassword, byte[] salt, int iterations) {
    return new ScramCredential(
        mechanism,
        salt,
        mechanism.hash(mechanism.sign(saltedPassword, "Client Key")),
        mechanism.sign(saltedPassword, "Server Key"),
        iterations);
  }

  /** The metadata record that gives it to a user. */
  public UserScramCredentialRecord toRecord(String user) {
    return new UserScramCredentialRecord()
        .name(user)
        .mechanism(mechanism.id())
        .salt(ByteBuffer.wrap(salt))
        .storedKey(ByteBuffer.wrap(storedKey))
        .serverKey(ByteBuffer.wrap(serverKey))
        .iterations(iterations);
  }

  /** Whether it is of this password; takes milliseconds. */
  public boolean matches(String password) {
    return !password.isEmpty()
        && MessageDigest.isEqual(serverKey, of(mechanism, password, salt, iterations).serverKey());
  }

  /** Nothing of the keys. */
  @Override
  public String toString() {
    return mechanism.saslName() + ", iterations=" + iterations;
  }
}
