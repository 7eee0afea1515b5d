package io.barnabas.observability.http;

import io.barnabas.protocol.Principal;
import java.util.Optional;

/**
 * Authenticates HTTP callers through a listener's plugins. The methods block, and cache nothing.
 */
public interface PluginLogins {
  /**
   * An authenticated caller. Plugins recognize the caller by the identity of this principal object.
   *
   * @param expiresAtMs when the caller's credentials expire
   */
  record Login(Principal principal, long expiresAtMs) {}

  Optional<Login> byPassword(String user, String password);

  Optional<Login> byToken(String token);

  /** Identifies the caller by its connection, on a listener without SASL. */
  Login byConnection();
}
