package io.barnabas.network.login;

import io.barnabas.environment.Internal;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import java.util.Map;

/**
 * Runs login classes that were written for Kafka's clients. A service, which the client library
 * lacks.
 */
@Internal
public interface LoginPlugins {
  String CLIENT_HANDLER = "sasl.client.callback.handler.class";
  String LOGIN_HANDLER = "sasl.login.callback.handler.class";

  /**
   * Equal settings share their logins, and so their tokens. Blocks.
   *
   * @param settings a client's, which may say where the classes are
   * @throws InvalidLoginException if a class can't be used
   */
  ClientLogins open(String mechanism, JaasText.Entry entry, Map<String, String> settings);
}
