package io.barnabas.config.oidc;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The settings {@code console.oidc.*}.
 *
 * @param scopes empty to choose among those that the provider offers
 */
public record OidcSettings(
    String issuer, String clientId, String clientSecret, List<String> scopes, ClaimRules claims) {
  public static final String PREFIX = "console.oidc.";
  private static final String OF_LISTENER = "sasl.oauthbearer.";

  /**
   * Empty if none of the settings is set.
   *
   * @throws InvalidConfigException if single sign-on can't work with this configuration
   */
  public static Optional<OidcSettings> of(BrokerConfig config) {
    UnaryOperator<String> own =
        name -> Objects.requireNonNullElse(config.textOf("console", PREFIX + name), "").strip();
    refuseMisspeltRestriction(config);
    boolean allowsUnverifiedEmail = Boolean.parseBoolean(own.apply("allow.unverified.email"));
    if (!allowsUnverifiedEmail
        && Stream.of(
                "issuer",
                "client.id",
                "client.secret",
                "scopes",
                "sub.claim.name",
                "groups.claim.name",
                "required.claims",
                "user.prefix")
            .map(own)
            .allMatch(String::isEmpty)) {
      return Optional.empty();
    }
    List<String> missing =
        Stream.of("issuer", "client.id", "client.secret")
            .filter(it -> own.apply(it).isEmpty())
            .map(PREFIX::concat)
            .toList();
    if (!missing.isEmpty()) {
      throw new InvalidConfigException(
          "Single sign-on also needs " + String.join(" and ", missing));
    }
    if (config.authorizer().isEmpty()) {
      throw new InvalidConfigException(
          "Single sign-on needs ACLs, or every user of the identity provider would be an administrator. Set authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }
    String issuer = own.apply("issuer").replace("/.well-known/openid-configuration", "");
    // Default to the claims of the listener with this issuer, so that a user has the same name and
    // groups in the console and in Kafka clients.
    List<String> listeners =
        Stream.concat(
                config.listeners().bound().stream()
                    .map(Listener::name)
                    .filter(it -> isSame(issuer, setting(config, it, "expected.issuer"))),
                Stream.of("console"))
            .toList();
    String listener = listeners.getFirst();
    return Optional.of(
        new OidcSettings(
            issuer,
            own.apply("client.id"),
            own.apply("client.secret"),
            Stream.of(own.apply("scopes").split("[,\\s]+")).filter(it -> !it.isEmpty()).toList(),
            new ClaimRules(
                own.apply("sub.claim.name").isEmpty()
                    ? setting(config, listener, "sub.claim.name")
                    : own.apply("sub.claim.name"),
                own.apply("user.prefix"),
                config.textOf("console", PREFIX + "groups.claim.name") == null
                    ? setting(config, listener, "groups.claim.name")
                    : own.apply("groups.claim.name"),
                MissingGroups.strictestOf(config, listeners),
                requiredClaims(own.apply("required.claims")),
                allowsUnverifiedEmail)));
  }

  /** The usual warning for an unknown name would leave the console open to every account. */
  private static void refuseMisspeltRestriction(BrokerConfig config) {
    String right = PREFIX + "required.claims";
    for (String name : config.layers().statics().keySet()) {
      if (name.startsWith(PREFIX) && name.matches(".*(requir.*|claims)") && !name.equals(right)) {
        throw new InvalidConfigException(
            "Unknown configuration %s would restrict no login. Write %s".formatted(name, right));
      }
    }
  }

  private static Map<String, Set<String>> requiredClaims(String text) {
    Map<String, Set<String>> required = new TreeMap<>();
    for (String entry : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      String[] pair = entry.split("=", 2);
      if (pair.length < 2 || pair[0].isBlank() || pair[1].isBlank()) {
        throw new InvalidConfigException(
            "Invalid entry '%s' in %srequired.claims: write CLAIM=VALUE, as in hd=example.com,hd=example.org"
                .formatted(entry.strip(), PREFIX));
      }
      required.computeIfAbsent(pair[0].strip(), _ -> new TreeSet<>()).add(pair[1].strip());
    }
    return required;
  }

  private static String setting(BrokerConfig config, String listener, String name) {
    return Objects.requireNonNullElse(
            config.textOf(listener, "OAUTHBEARER", OF_LISTENER + name), "")
        .strip();
  }

  /** Whether a listener's OAuth tokens identify users by the same issuer and claim. */
  public boolean namesUsersAs(BrokerConfig config, String listener) {
    return isIssuer(setting(config, listener, "expected.issuer"))
        && claims.userClaim().equals(setting(config, listener, "sub.claim.name"));
  }

  /** Compares issuers, ignoring a trailing slash and any options after {@code #}. */
  public boolean isIssuer(String other) {
    return isSame(issuer, other);
  }

  private static boolean isSame(String issuer, String other) {
    return issuer.replaceFirst("/*(#.*)?$", "").equals(other.replaceFirst("/+$", ""));
  }

  @Override
  public String toString() {
    return "the client " + clientId + " of " + issuer;
  }
}
