package io.barnabas.security.login;

import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.PlainClient;
import io.barnabas.protocol.login.ScramClient;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.login.SecurityPlugins;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads from its settings how this process logs in at others. */
public final class ClientCredentials {
  private static final int MAX_SALTS = 256;

  private ClientCredentials() {}

  /**
   * The logins by a mechanism of SASL.
   *
   * @param settings the text of a name, null where none is set
   * @throws InvalidLoginException if something is missing that the mechanism needs
   */
  public static ClientLogins of(
      String mechanism, JaasText.Entry entry, Function<String, @Nullable String> settings) {
    Optional<String> refusal = SecurityPlugins.refusalAmong("sasl.", settings);
    if (refusal.isPresent()) {
      throw new InvalidLoginException(refusal.get());
    }
    return switch (mechanism) {
      case "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512" -> byPassword(mechanism, entry);
      case "GSSAPI" -> new KerberosAccount(entry.options(), service(entry, settings));
      case "OAUTHBEARER" -> new TokenEndpoint(entry.options(), settings);
      default ->
          throw new InvalidLoginException(
              "The SASL mechanism %s is not there; use SCRAM-SHA-256, SCRAM-SHA-512, PLAIN, OAUTHBEARER or GSSAPI. A plugin's mechanism needs sasl.client.callback.handler.class"
                  .formatted(mechanism));
    };
  }

  private static ClientLogins byPassword(String mechanism, JaasText.Entry entry) {
    String user = option(entry, "username");
    String password = option(entry, "password");
    boolean isToken = Boolean.parseBoolean(entry.options().get("tokenauth"));
    Optional<ScramMechanism> scram = ScramMechanism.forName(mechanism);
    if (scram.isEmpty()) {
      return ignored -> CompletableFuture.completedStage(new PlainClient(user, password));
    }
    return scram(scram.get(), user, password, isToken);
  }

  /**
   * The logins by SCRAM.
   *
   * @param isToken whether the name and the password are those of a delegation token
   */
  public static ClientLogins scram(
      ScramMechanism mechanism, String user, String password, boolean isToken) {
    ScramClient.Salting salting = remembering(mechanism, password);
    return ignored ->
        CompletableFuture.completedStage(
            new ScramClient(mechanism, user, salting, Nonces.next(), isToken));
  }

  /** Salting holds a shard up for milliseconds, and a server has the same salt each time. */
  private static ScramClient.Salting remembering(ScramMechanism mechanism, String password) {
    Map<String, byte[]> salted = new ConcurrentHashMap<>();
    return (salt, iterations) -> {
      if (salted.size() > MAX_SALTS) {
        salted.clear();
      }
      return salted.computeIfAbsent(
          iterations + Arrays.toString(salt),
          ignored -> mechanism.salt(password, salt, iterations));
    };
  }

  private static String option(JaasText.Entry entry, String name) {
    String value = entry.options().getOrDefault(name, "");
    if (value.isEmpty()) {
      throw new InvalidLoginException(
          "The login module " + entry.module() + " needs the option " + name);
    }
    return value;
  }

  private static String service(JaasText.Entry entry, Function<String, @Nullable String> settings) {
    if (!entry.module().equals("Krb5LoginModule")) {
      throw new InvalidLoginException(
          entry.module() + " is not for GSSAPI, the default; set sasl.mechanism");
    }
    return Objects.requireNonNullElse(
        settings.apply("sasl.kerberos.service.name"),
        entry.options().getOrDefault("serviceName", "kafka"));
  }

  /**
   * Reads the text of {@code sasl.jaas.config}.
   *
   * @throws InvalidLoginException if it has another form
   */
  public static JaasText.Entry parse(String text) {
    try {
      return JaasText.parseEntry(text);
    } catch (IllegalArgumentException e) {
      throw new InvalidLoginException("sasl.jaas.config can't be read: " + e.getMessage());
    }
  }
}
