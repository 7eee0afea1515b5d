package io.barnabas.broker.security;

import io.barnabas.config.BrokerConfig;
import io.barnabas.network.PeerLogLimit;
import io.barnabas.plugin.Origin;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.ServerExchange;
import io.barnabas.protocol.login.ServerExchange.Standing;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says how clients log in at one listener.
 *
 * @param refusalDelayMs how long one that is refused waits for its answer, so that guessing is slow
 * @param maxTokenBytes the longest request that is read before it is known who sends it
 */
record LoginTerms(
    BrokerConfig config,
    String listener,
    CurrentMechanisms current,
    long refusalDelayMs,
    int maxTokenBytes,
    Network network,
    PeerLogLimit logLimit) {
  private static final int UNLIMITED = -1;
  private static final String MAX_SESSION = "connections.max.reauth.ms";

  static LoginTerms of(
      BrokerConfig config, String listener, CurrentMechanisms mechanisms, Network network) {
    int maxTokenBytes = (int) number(config, listener, "sasl.server.max.receive.size");
    return new LoginTerms(
        config,
        listener,
        mechanisms,
        number(config, listener, "connection.failed.authentication.delay.ms"),
        maxTokenBytes == UNLIMITED ? Integer.MAX_VALUE : maxTokenBytes,
        network,
        new PeerLogLimit());
  }

  Mechanisms mechanisms() {
    return current.get();
  }

  /**
   * One client's login.
   *
   * @param standing of its credential, once it has succeeded; a plugin's always stands
   */
  record Attempt(ServerExchange exchange, Supplier<Standing> standing) {}

  /** A new login by one of these mechanisms, through the plugins that have a part in it. */
  Attempt begin(Mechanisms enabled, String mechanism, Supplier<Origin> origin) {
    ServerExchange builtIn = enabled.begin(mechanism);
    return new Attempt(
        network
            .plugins()
            .at(listener)
            .<ServerExchange>flatMap(
                it -> it.begin(mechanism, builtIn, network.tokens(listener), origin.get()))
            .orElse(builtIn),
        () -> enabled.standingOf(mechanism, builtIn, mechanisms()));
  }

  /** Who a login has shown its client to be; null until that is known. */
  @Nullable Principal principalOf(ServerExchange login) {
    Principal principal = login.principal();
    return principal == null ? null : network.plugins().admit(listener, principal);
  }

  /** How long a login by a mechanism lasts, in milliseconds; 0 for as long as the connection. */
  long maxSessionMs(String mechanism) {
    String own = mechanism.toLowerCase(Locale.ROOT) + "." + MAX_SESSION;
    return number(config, listener, config.textOf(listener, own) == null ? MAX_SESSION : own);
  }

  private static long number(BrokerConfig config, String listener, String name) {
    String text = config.textOf(listener, name);
    return text == null ? 0 : Long.parseLong(text.strip());
  }
}
