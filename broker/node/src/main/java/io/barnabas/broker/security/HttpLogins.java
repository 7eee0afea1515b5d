package io.barnabas.broker.security;

import io.barnabas.observability.http.PluginLogins;
import io.barnabas.observability.http.PluginLogins.Login;
import io.barnabas.plugin.ListenerPlugins;
import io.barnabas.plugin.Origin;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.login.BearerClient;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.PlainClient;
import io.barnabas.protocol.login.ScramClient;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.login.ServerExchange;
import io.barnabas.security.login.Nonces;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Acts as a SASL client on behalf of an HTTP caller, so that plugins see the same exchange as with
 * Kafka clients.
 */
record HttpLogins(ListenerPlugins plugins, Optional<LoginTerms> terms, Origin origin)
    implements PluginLogins {
  @Override
  public Optional<Login> byPassword(String user, String password) {
    if (user.isEmpty() || password.isEmpty()) {
      return Optional.empty();
    }
    Stream<ClientExchange> scram =
        Stream.of(ScramMechanism.values())
            .map(
                it ->
                    new ScramClient(
                        it,
                        user,
                        (salt, iterations) -> it.salt(password, salt, iterations),
                        Nonces.next(),
                        false));
    return Stream.concat(Stream.of(new PlainClient(user, password)), scram)
        .flatMap(client -> logIn(client).stream())
        .findFirst();
  }

  @Override
  public Optional<Login> byToken(String token) {
    return logIn(new BearerClient(token, Map.of()));
  }

  @Override
  public Login byConnection() {
    return new Login(Plugins.await(plugins.identify(origin, Runnable::run)), Long.MAX_VALUE);
  }

  private Optional<Login> logIn(ClientExchange client) {
    LoginTerms sasl = terms.orElseThrow();
    Mechanisms enabled = sasl.mechanisms();
    if (!enabled.has(client.mechanism())) {
      return Optional.empty();
    }
    ServerExchange server = sasl.begin(enabled, client.mechanism(), () -> origin).exchange();
    try {
      byte[] challenge = server.answer(client.first());
      if (server.principal() == null) {
        server.answer(client.answer(challenge));
      }
    } catch (LoginRefusedException _) {
      return Optional.empty();
    }
    long nowMs = System.currentTimeMillis();
    long maxMs = sasl.maxSessionMs(client.mechanism());
    long leftMs =
        Math.min(
            server.expiresAtMs().orElse(Long.MAX_VALUE) - nowMs,
            maxMs > 0 ? maxMs : Long.MAX_VALUE);
    return Optional.ofNullable(sasl.principalOf(server))
        .filter(_ -> leftMs > 0)
        .map(it -> new Login(it, nowMs + leftMs));
  }
}
