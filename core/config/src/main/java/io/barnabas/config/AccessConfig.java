package io.barnabas.config;

import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.token.TokenTerms;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads who decides about permissions, and who needs none. */
final class AccessConfig {
  /** Kafka's own, whose decisions are made here too. */
  private static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  /** Those of Kafka with ZooKeeper, which decide in the same way. */
  private static final Set<String> EARLIER =
      Set.of("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");

  private AccessConfig() {}

  /**
   * The authorizer of {@code authorizer.class.name}, empty where there is none and everybody may do
   * everything. For a plugin it is one that knows no super user; the broker asks the plugin
   * instead.
   */
  static Optional<Authorizer> authorizer(ConfigValues values) {
    String name = values.stringOf("authorizer.class.name").trim();
    if (name.isEmpty()) {
      return Optional.empty();
    }
    if (isPlugin(name)) {
      return Optional.of(new Authorizer(Set.of(), false));
    }
    return Optional.of(
        new Authorizer(
            superUsers(values.stringOf("super.users")),
            values.booleanOf("allow.everyone.if.no.acl.found")));
  }

  static boolean isPlugin(String name) {
    return !name.isEmpty() && !name.equals(STANDARD) && !EARLIER.contains(name);
  }

  static TokenTerms tokens(ConfigLayers layers, ConfigValues values) {
    String older = Objects.requireNonNullElse(layers.text("delegation.token.master.key"), "");
    return new TokenTerms(
        Objects.requireNonNullElse(layers.text("delegation.token.secret.key"), older).trim(),
        values.longOf("delegation.token.expiry.time.ms"),
        values.longOf("delegation.token.max.lifetime.ms"),
        values.longOf("delegation.token.expiry.check.interval.ms"));
  }

  /** Principals with semicolons between them, for names may have commas. */
  private static Set<String> superUsers(String text) {
    Set<String> users =
        Arrays.stream(text.split(";"))
            .map(String::trim)
            .filter(user -> !user.isEmpty())
            .collect(Collectors.toUnmodifiableSet());
    for (String user : users) {
      if (!user.contains(":")) {
        throw new InvalidConfigException(
            "Invalid value %s for configuration super.users: a user is written as User:%s"
                .formatted(user, user));
      }
    }
    return users;
  }
}
