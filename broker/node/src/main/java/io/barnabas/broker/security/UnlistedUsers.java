package io.barnabas.broker.security;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.PluginSettings;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.security.login.KerberosService;
import java.util.Objects;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * The users of certificates, Kerberos, plugins and other OAuth issuers. The cluster has no list of
 * them, so only the form of a name can show that a single sign-on user is none of them.
 */
record UnlistedUsers(BrokerConfig config, OidcSettings signOn) {
  /** A listener at which somebody else may authenticate under a single sign-on user's name. */
  Optional<String> listenerThatMayHave(String user) {
    return signOn.claims().userPrefix().isEmpty()
        ? config.listeners().bound().stream()
            .filter(it -> mayHave(it, user))
            .map(Listener::name)
            .findFirst()
        : Optional.empty();
  }

  private boolean mayHave(Listener listener, String user) {
    String name = listener.name();
    if (new PluginSettings(config).principalBuilder(name).isPresent()) {
      return true;
    }
    if (listener.protocol().hasLogin()) {
      return Mechanisms.enabled(config, name).stream().anyMatch(it -> mayHave(name, it, user));
    }
    return listener.protocol().isEncrypted()
        && !setting(name, "ssl.client.auth").equalsIgnoreCase("none")
        && (!setting(name, "ssl.principal.mapping.rules").equals("DEFAULT")
            || isDistinguishedName(user));
  }

  private boolean mayHave(String listener, String mechanism, String user) {
    return switch (mechanism) {
      case Mechanisms.BEARER -> !signOn.namesUsersAs(config, listener);
      // KerberosNames refuses a name that still has a host or a realm.
      case KerberosService.MECHANISM -> !user.contains("/") && !user.contains("@");
      default -> new PluginSettings(config).serverHandler(listener, mechanism).isPresent();
    };
  }

  private String setting(String listener, String name) {
    return Objects.toString(config.textOf(listener, name), "").strip();
  }

  private static boolean isDistinguishedName(String user) {
    try {
      var _ = new X500Principal(user);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
