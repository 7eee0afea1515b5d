package io.barnabas.cli.configs;

import io.barnabas.cli.UsageException;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.protocol.login.ScramMechanism;
import java.io.PrintStream;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Treats the passwords of users as Kafka's tool does, as if they were settings: {@code
 * SCRAM-SHA-256=[iterations=8192,password=secret]}.
 */
record UserCredentials(ScramAdmin admin) {
  /** A password may have commas. Unlike Kafka's tool, this one takes iterations after it too. */
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?s)(?:\\s*iterations\\s*=(?<before>[^,]*),)?\\s*password\\s*=(?<password>.*?)"
              + "(?:,\\s*iterations\\s*=(?<after>[^,]*))?");

  /** Makes and takes away passwords of one user. */
  void alter(String user, List<ConfigChange> changes) {
    for (ConfigChange change : changes) {
      ScramMechanism mechanism =
          ScramMechanism.forName(change.name())
              .orElseThrow(
                  () ->
                      new UsageException(
                          "users have SCRAM-SHA-256 and SCRAM-SHA-512, not " + change.name()));
      String value = change.value();
      if (value == null) {
        admin.delete(user, mechanism);
      } else {
        Credential credential = Credential.parse(mechanism, value);
        admin.put(user, mechanism, credential.password(), credential.iterations());
      }
    }
  }

  record Credential(String password, int iterations) {
    static Credential parse(ScramMechanism mechanism, String text) {
      Matcher parts = CREDENTIAL.matcher(text);
      if (!parts.matches() || parts.group("password").isEmpty()) {
        throw new UsageException(
            "write %s=[password=...] or [iterations=...,password=...]"
                .formatted(mechanism.saslName()));
      }
      String iterations = parts.group(parts.group("before") == null ? "after" : "before");
      try {
        return new Credential(
            parts.group("password"),
            iterations == null
                ? ScramMechanism.MIN_ITERATIONS
                : Integer.parseInt(iterations.strip()));
      } catch (NumberFormatException e) {
        throw new UsageException("iterations=" + iterations + " is not a number");
      }
    }
  }

  /**
   * Prints who has a password.
   *
   * @param user null for all
   */
  void print(@Nullable String user, PrintStream out) {
    admin
        .users()
        .forEach(
            (name, credentials) -> {
              if (user == null || user.equals(name)) {
                out.println(
                    "SCRAM credential configs for user-principal '%s' are %s"
                        .formatted(name, String.join(", ", credentials)));
              }
            });
  }
}
