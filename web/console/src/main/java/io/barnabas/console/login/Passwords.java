package io.barnabas.console.login;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.protocol.login.ScramMechanism;
import java.util.List;
import java.util.Optional;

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

  /**
   * Sets it for each SCRAM mechanism that the user has, with the same iterations. A new user gets
   * all mechanisms.
   */
  public static void set(Cluster cluster, String user, String password) {
    requireLength(password);
    ScramAdmin admin = new ScramAdmin(cluster);
    List<String> present = admin.users().getOrDefault(user, List.of());
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      String prefix = mechanism.saslName() + "=iterations=";
      present.stream()
          .filter(it -> it.startsWith(prefix))
          .map(it -> Integer.valueOf(it.substring(prefix.length())))
          .findAny()
          .or(() -> Optional.of(ScramMechanism.MIN_ITERATIONS).filter(_ -> present.isEmpty()))
          .ifPresent(iterations -> admin.put(user, mechanism, password, iterations));
    }
  }
}
