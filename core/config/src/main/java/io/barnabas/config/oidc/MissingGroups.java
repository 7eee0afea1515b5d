package io.barnabas.config.oidc;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.acl.UserGroups;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * What to do about a token without the groups claim. The token does not show whether its user is in
 * no group, or the provider was not told to send groups. Ordered from lenient to strict.
 */
public enum MissingGroups {
  /** The user has no groups. */
  IGNORE,
  /** The user has no groups. A warning is logged if a group's DENY ACL would restrict the user. */
  WARN,
  /** The DENY ACLs of all groups apply. */
  DENY;

  private static final String SETTING = "sasl.oauthbearer.missing.groups.action";

  /**
   * Reads a listener's setting.
   *
   * @throws InvalidConfigException if the value is unknown
   */
  public static MissingGroups of(BrokerConfig config, String listener) {
    String text = String.valueOf(config.textOf(listener, "OAUTHBEARER", SETTING)).strip();
    try {
      return valueOf(text.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException _) {
      throw new InvalidConfigException(
          "Invalid value %s for configuration %s of the listener %s: use warn, deny or ignore"
              .formatted(text, SETTING, listener));
    }
  }

  /** For the console, which must not inherit the exemption of a listener for services. */
  static MissingGroups strictestOf(BrokerConfig config, List<String> listeners) {
    return Collections.max(listeners.stream().map(it -> of(config, it)).toList());
  }

  public UserGroups groups() {
    return this == DENY ? UserGroups.UNKNOWN : UserGroups.NONE;
  }

  /** The sentence that ends a warning. */
  public String consequence() {
    return this == DENY
        ? "Until then, the DENY ACLs of all groups apply to this user"
        : "Until then, no group's DENY ACL applies to this user. Set %s to deny to apply them all, or to ignore if the user is in no group"
            .formatted(SETTING);
  }
}
