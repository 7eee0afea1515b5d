package io.barnabas.console.login;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.console.outgoing.Url;
import io.barnabas.http.Site;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How users log in, and how long their sessions last.
 *
 * @param publicUrl empty if it is not set
 */
public record LoginConfig(long maxSessionMs, Optional<OidcSettings> signOn, String publicUrl) {
  public static final LoginConfig DEFAULT =
      new LoginConfig(TimeUnit.HOURS.toMillis(12), Optional.empty(), "");

  /**
   * Reads the settings of the login.
   *
   * @throws InvalidConfigException if single sign-on can't work with these settings
   */
  public static LoginConfig of(BrokerConfig config) {
    Optional<OidcSettings> signOn =
        config.layers().statics().keySet().stream()
                .anyMatch(it -> it.startsWith(OidcSettings.PREFIX))
            ? OidcSettings.of(config)
            : Optional.empty();
    if (signOn.isPresent()) {
      try {
        var _ = Url.parseServers(signOn.get().issuer());
      } catch (IllegalArgumentException e) {
        throw new InvalidConfigException("console.oidc.issuer: " + e.getMessage());
      }
    }
    return new LoginConfig(
        Long.parseLong(String.valueOf(config.textOf("console", "console.session.max.ms")).strip()),
        signOn,
        Site.of("console", config).publicUrl());
  }
}
