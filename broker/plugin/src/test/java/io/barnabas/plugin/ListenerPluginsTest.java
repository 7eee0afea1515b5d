package io.barnabas.plugin;

import static io.barnabas.plugin.PluginNode.CALLS;
import static io.barnabas.plugin.PluginNode.DIRECT;
import static io.barnabas.plugin.PluginNode.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.login.BearerClient;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.protocol.login.PlainClient;
import io.barnabas.protocol.login.PlainServer;
import io.barnabas.protocol.login.ScramClient;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.login.TokenVerifier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainAuthenticateCallback;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@Tag("slow")
class ListenerPluginsTest {
  private static final String BUILDER = "principal.builder.class=" + Badges.class.getName();
  private static final String JAAS = "acme.jaas=com.acme.Module required password=pw;";
  private static final long END_MS = Long.MAX_VALUE / 2;

  /** A token with the payload {"scope":"read"}. */
  private static final String JWT = "e30.eyJzY29wZSI6InJlYWQifQ.c2ln";

  private static final TokenVerifier TOKENS =
      text -> {
        if (!text.equals(JWT)) {
          throw new LoginRefusedException("forged");
        }
        return new TokenVerifier.Token("dave", END_MS);
      };

  @AutoClose private final PluginNode node = new PluginNode();

  /** Accepts the JAAS entry's password for every user, and also as ann's bearer token. */
  public static final class Directory implements AuthenticateCallbackHandler {
    private String password = "";

    @Override
    public void configure(Map<String, ?> configs, String name, List<AppConfigurationEntry> jaas) {
      password = (String) jaas.getFirst().getOptions().get("password");
      CALLS.add(name + " " + configs.get("acme.realm"));
      CALLS.add("skew " + ((Integer) configs.get("sasl.oauthbearer.clock.skew.seconds") + 1));
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException {
      for (Callback callback : callbacks) {
        switch (callback) {
          case NameCallback it when it.getDefaultName().equals("outage") ->
              throw new IOException("ldap.acme is down");
          case PlainAuthenticateCallback it ->
              it.authenticated(password.equals(new String(it.password())));
          case ScramCredentialCallback it ->
              it.scramCredential(scram().generateCredential(password, 4096));
          case OAuthBearerValidatorCallback it when it.tokenValue().equals(password) ->
              it.token(new BasicOAuthBearerToken(password, Set.of(), END_MS, "ann", null));
          case OAuthBearerValidatorCallback it -> it.error("invalid_token", null, null);
          default -> {}
        }
      }
    }

    private static ScramFormatter scram() throws IOException {
      try {
        return new ScramFormatter(
            org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_256);
      } catch (NoSuchAlgorithmException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void close() {
      CALLS.add("closed");
    }
  }

  /** A principal that holds more than its name. */
  private static final class Badge extends KafkaPrincipal {
    final String detail;

    Badge(String name, String detail) {
      super("Staff", name);
      this.detail = detail;
    }
  }

  public static final class Badges implements KafkaPrincipalBuilder {
    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
      if (!(context instanceof SaslAuthenticationContext sasl)) {
        return new Badge(context.clientAddress().getHostAddress(), context.listenerName());
      }
      String name = sasl.server().getAuthorizationID();
      if (name.equals("nameless")) {
        throw new IllegalStateException("no badge");
      }
      return sasl.server().getNegotiatedProperty("OAUTHBEARER.token")
              instanceof OAuthBearerToken token
          ? new Badge(name, token.scope().toString())
          : new Badge(name, sasl.server().getMechanismName());
    }

    @Override
    public byte[] serialize(KafkaPrincipal principal) {
      return (principal.getName() + " " + ((Badge) principal).detail).getBytes(UTF_8);
    }

    @Override
    public KafkaPrincipal deserialize(byte[] bytes) {
      String[] parts = new String(bytes, UTF_8).split(" ", 2);
      return new Badge(parts[0], parts[1]);
    }
  }

  private static String handlerOf(String mechanism) {
    return "listener.name.staff.%s.sasl.server.callback.handler.class=%s"
        .formatted(mechanism.toLowerCase(Locale.ROOT), Directory.class.getName());
  }

  private static ClientExchange client(String mechanism, String user, String secret) {
    return switch (mechanism) {
      case "PLAIN" -> new PlainClient(user, secret);
      case "OAUTHBEARER" -> new BearerClient(secret, Map.of());
      default -> {
        ScramMechanism scram = ScramMechanism.forName(mechanism).orElseThrow();
        yield new ScramClient(
            scram, user, (salt, rounds) -> scram.salt(secret, salt, rounds), "n", false);
      }
    };
  }

  private static Optional<PluginExchange> begin(Plugins plugins, String mechanism) {
    var builtIn = new PlainServer((_, password) -> password.equals("built-in"));
    return plugins.at("staff").orElseThrow().begin(mechanism, builtIn, TOKENS, PluginNode.HERE);
  }

  private static PluginExchange logIn(Plugins plugins, String mechanism, String user, String secret)
      throws LoginRefusedException {
    ClientExchange client = client(mechanism, user, secret);
    PluginExchange server = begin(plugins, mechanism).orElseThrow();
    byte[] answer = server.answer(client.first());
    while (server.principal() == null) {
      answer = server.answer(client.answer(answer));
    }
    return server;
  }

  /** What an authorizer would find in the principal. */
  private static String detailOf(Plugins plugins, Principal principal) {
    var context =
        plugins.peers().orElseThrow().contextOf(PluginNode.asker(principal, ApiKey.FETCH));
    return context.principal() instanceof Badge badge ? badge.detail : "none";
  }

  @ParameterizedTest
  @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "OAUTHBEARER"})
  void aHandlerChecksCredentialsInPlaceOfTheBroker(String mechanism) throws Exception {
    Plugins plugins = node.load(handlerOf(mechanism), JAAS);
    PluginExchange login = logIn(plugins, mechanism, "ann", "pw");
    assertThat(login.principal()).isEqualTo(Principal.ofUser("ann"));
    assertThat(login.expiresAtMs().isPresent()).isEqualTo(mechanism.equals("OAUTHBEARER"));
    assertThatThrownBy(() -> logIn(plugins, mechanism, "ann", "built-in"))
        .isInstanceOf(LoginRefusedException.class);
    assertThat(node.failuresOf(Directory.class)).isZero();
  }

  @Test
  void aHandlerGetsItsListenersTypedSettingsAndServesOnlyItsMechanism() {
    String skew = "sasl.oauthbearer.clock.skew.seconds=";
    Plugins plugins =
        node.load(
            handlerOf("PLAIN"), JAAS, "acme.realm=hq", skew + 1, "listener.name.staff." + skew + 6);
    assertThat(begin(plugins, "OAUTHBEARER")).isEmpty();
    assertThat(plugins.at("PLAINTEXT").orElseThrow().authenticates()).isFalse();
    node.close();
    assertThat(CALLS).containsExactly("PLAIN hq", "skew 7", "closed");
  }

  @Test
  void aHandlerNeedsAJaasEntry() {
    assertThatThrownBy(() -> node.load(handlerOf("PLAIN")))
        .hasMessageContaining("needs listener.name.staff.plain.sasl.jaas.config");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
  void aHandlerThatThrowsFailsTheLoginAndTellsTheClientNothing(String mechanism) {
    Plugins plugins = node.load(handlerOf(mechanism), JAAS);
    assertThatThrownBy(() -> logIn(plugins, mechanism, "outage", "pw"))
        .isInstanceOf(LoginRefusedException.class)
        .hasMessageNotContaining("ldap");
    assertThat(node.failuresOf(Directory.class)).isOne();
  }

  @Test
  void aBuilderThatThrowsIsBlamedAndNotTheHandlerOrTheClient() {
    Plugins plugins = node.load(handlerOf("PLAIN"), JAAS, BUILDER);
    byte[] token = new PlainClient("nameless", "pw").first();
    assertRefused(
        begin(plugins, "PLAIN").orElseThrow().evaluate(token, DIRECT),
        ErrorCode.UNKNOWN_SERVER_ERROR);
    assertThat(node.failuresOf(Badges.class)).isOne();
    assertThat(node.failuresOf(Directory.class)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"PLAIN, built-in, PLAIN", "OAUTHBEARER, " + JWT + ", [read]"})
  void aBuilderNamesOnlyThoseWhomTheBrokerHasAuthenticated(
      String mechanism, String secret, String detail) throws Exception {
    Plugins plugins = node.load(BUILDER);
    Principal dave = logIn(plugins, mechanism, "dave", secret).principal();
    assertThat(dave).hasToString("Staff:dave");
    assertThat(detailOf(plugins, dave)).isEqualTo(detail);
    assertThatThrownBy(() -> logIn(plugins, mechanism, "dave", "guess"))
        .isInstanceOf(LoginRefusedException.class);
  }

  @Test
  void loginsOfOneUserKeepTheirOwnPrincipalsUntilTheyAuthenticateAgain() throws Exception {
    Plugins plugins = node.load(BUILDER);
    Principal first = logIn(plugins, "PLAIN", "dave", "built-in").principal();
    Principal second = logIn(plugins, "OAUTHBEARER", "dave", JWT).principal();
    assertThat(List.of(plugins.admit("STAFF", first), second, new Principal("Staff", "dave")))
        .map(it -> detailOf(plugins, it))
        .containsExactly("PLAIN", "[read]", "none");
    plugins.peers().orElseThrow().renew(first, second);
    assertThat(detailOf(plugins, first)).isEqualTo("[read]");
  }

  @Test
  void anEnvelopeCarriesTheWholePrincipalOfAClientWithoutLogin() {
    Plugins plugins = node.load(BUILDER);
    Peers peers = plugins.peers().orElseThrow();
    Principal client =
        Plugins.await(plugins.at("PLAINTEXT").orElseThrow().identify(PluginNode.HERE, DIRECT));
    ByteBuffer envelope = Plugins.await(peers.serialize(client, DIRECT));
    Principal arrived = Plugins.await(peers.deserialize(envelope, Principal.ANONYMOUS, DIRECT));
    assertThat(arrived).hasToString("Staff:127.0.0.1");
    assertThat(detailOf(plugins, arrived)).isEqualTo("PLAINTEXT");
  }

  @Test
  void withoutABuilderAnEnvelopeKeepsThatAClientHasOnlyADelegationToken() {
    Peers peers = node.load(handlerOf("PLAIN"), JAAS).peers().orElseThrow();
    ByteBuffer envelope =
        Plugins.await(peers.serialize(new Principal("User", "bob", true), DIRECT));
    assertThat(Plugins.await(peers.deserialize(envelope, Principal.ANONYMOUS, DIRECT)))
        .hasToString("User:bob")
        .matches(Principal::isDelegate);
  }
}
