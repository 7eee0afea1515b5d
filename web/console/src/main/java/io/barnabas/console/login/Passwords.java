package io.barnabas.console.login;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.protocol.login.ScramMechanism;

/** Sets passwords that people type into the console. */
public final class Passwords {
  private static final int MIN_LENGTH = 8;

  private Passwords() {}

  /** Throws {@link BadRequestException} if a password is too short. */
  public static void requireLength(String password) {
    if (password.length() < MIN_LENGTH) {
      throw new BadRequestException("a password has at least " + MIN_LENGTH + " characters");
    }
  }

  /** Sets it for every SCRAM mechanism, so that none keeps the old password. */
  public static void set(Cluster cluster, String user, String password) {
    requireLength(password);
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      new ScramAdmin(cluster).put(user, mechanism, password, ScramMechanism.MIN_ITERATIONS);
    }
  }
}
