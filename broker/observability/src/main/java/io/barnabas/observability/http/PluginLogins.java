package io.barnabas.observability.http;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.Principal;
import java.util.Optional;

/** Authenticates HTTP callers through a listener's plugins. It blocks, and remembers nothing. */
@Internal
public interface PluginLogins {
  /**
   * A caller. Plugins know it by this very instance of its principal.
   *
   * @param expiresAtMs when its credentials end
   */
  record Login(Principal principal, long expiresAtMs) {}

  Optional<Login> byPassword(String user, String password);

  Optional<Login> byToken(String token);

  /** At a listener without SASL. */
  Login byConnection();
}
