package io.barnabas.security.login;

import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import java.util.Map;

/**
 * Runs login classes that were written for Kafka's clients. Found by {@code ServiceLoader}; the
 * client library itself has no implementation.
 */
public interface LoginPlugins {
  String CLIENT_HANDLER = "sasl.client.callback.handler.class";
  String LOGIN_HANDLER = "sasl.login.callback.handler.class";

  /**
   * Opens the logins for a client. Clients with equal settings share logins, and therefore tokens.
   * Blocks.
   *
   * @param settings the client's settings, which may give the location of the classes
   * @throws InvalidLoginException if a class can't be used
   */
  ClientLogins open(String mechanism, JaasText.Entry entry, Map<String, String> settings);
}
