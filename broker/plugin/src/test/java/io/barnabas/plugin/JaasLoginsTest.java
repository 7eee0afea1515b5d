package io.barnabas.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.security.login.InvalidLoginException;
import io.barnabas.security.login.LoginPlugins;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class JaasLoginsTest {
  private static final String WALLET = Wallet.class.getName();
  private static final String BEARER = OAuthBearerLoginModule.class.getName() + " required ";
  private static final String PLAIN = PlainLoginModule.class.getName() + " required ";

  @AutoClose private final PluginNode node = new PluginNode();

  /**
   * Issues numbered tokens. The JAAS option {@code tokens} says whether each is expired, valid or
   * refused.
   */
  public static final class Wallet implements AuthenticateCallbackHandler {
    private final AtomicInteger issued = new AtomicInteger();
    private List<String> tokens = List.of();

    @Override
    public void configure(Map<String, ?> configs, String name, List<AppConfigurationEntry> jaas) {
      tokens = List.of(String.valueOf(jaas.getFirst().getOptions().get("tokens")).split("-", -1));
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
      for (Callback callback : callbacks) {
        switch (callback) {
          case OAuthBearerTokenCallback it -> issue(it, issued.getAndIncrement());
          case SaslExtensionsCallback it -> it.extensions(new SaslExtensions(Map.of("site", "hq")));
          case NameCallback it -> it.setName("ann");
          case PasswordCallback it -> it.setPassword("from-wallet".toCharArray());
          default -> throw new UnsupportedCallbackException(callback);
        }
      }
    }

    private void issue(OAuthBearerTokenCallback callback, int number) {
      if (tokens.get(number).equals("refused")) {
        callback.error("invalid_client", "who are you", null);
      } else {
        long endMs = tokens.get(number).equals("valid") ? Long.MAX_VALUE / 2 : 1;
        callback.token(new BasicOAuthBearerToken("token" + number, Set.of(), endMs, "node", null));
      }
    }

    @Override
    public void close() {}
  }

  private ClientLogins ofNode(String mechanism, String jaas) {
    String setting =
        "listener.name.staff.%s.sasl.login.callback.handler.class=%s"
            .formatted(mechanism.toLowerCase(Locale.ROOT), WALLET);
    return node.load(setting, "acme.jaas=" + jaas)
        .at("STAFF")
        .flatMap(it -> it.logins(mechanism))
        .orElseThrow();
  }

  private static ClientLogins ofClient(
      String mechanism, String jaas, Map<String, String> settings) {
    return new ClientLoginPlugins().open(mechanism, JaasText.parseEntry(jaas), settings);
  }

  private static String firstMessage(ClientLogins logins) {
    return new String(Plugins.await(logins.begin("broker")).first(), UTF_8);
  }

  @Test
  void aTokenIsSentWithItsExtensionsAndKeptUntilItExpires() {
    ClientLogins logins = ofNode("OAUTHBEARER", BEARER + "tokens=expired-valid;");
    assertThat(firstMessage(logins)).contains("auth=Bearer token0", "site=hq");
    assertThat(firstMessage(logins)).contains("token1");
    assertThat(firstMessage(logins)).contains("token1");
  }

  @Test
  void aFailedLoginIsRefusedAndTriedAgain() {
    ClientLogins logins = ofNode("OAUTHBEARER", BEARER + "tokens=refused-valid;");
    assertThatThrownBy(() -> firstMessage(logins))
        .hasCauseInstanceOf(LoginRefusedException.class)
        .hasMessageContaining("Wallet failed");
    assertThat(firstMessage(logins)).contains("token1");
  }

  @Test
  void aPasswordComesFromTheLoginModule() {
    assertThat(firstMessage(ofNode("PLAIN", PLAIN + "username=node password=pw;")))
        .endsWith("\0node\0pw");
    assertThatThrownBy(() -> firstMessage(ofNode("PLAIN", PLAIN + "username=node;")))
        .hasCauseInstanceOf(LoginRefusedException.class);
  }

  @Test
  void clientsWithEqualSettingsShareAToken() {
    var settings = Map.of(LoginPlugins.LOGIN_HANDLER, WALLET);
    String jaas = BEARER + "tokens=expired-valid;";
    assertThat(firstMessage(ofClient("OAUTHBEARER", jaas, settings))).contains("token0");
    assertThat(firstMessage(ofClient("OAUTHBEARER", jaas, settings))).contains("token1");
    assertThat(firstMessage(ofClient("OAUTHBEARER", BEARER + "tokens=valid;", settings)))
        .contains("token0");
  }

  @Test
  void aClientHandlerAnswersTheSaslClientOfItsMechanism() throws Exception {
    var settings = Map.of(LoginPlugins.CLIENT_HANDLER, WALLET);
    ClientExchange login = Plugins.await(ofClient("PLAIN", PLAIN + ";", settings).begin("broker"));
    assertThat(new String(login.first(), UTF_8)).isEqualTo("\0ann\0from-wallet");
    assertThat(login.isComplete()).isFalse();
    assertThat(Plugins.await(login.answerLater(new byte[0]))).isEmpty();
    assertThat(login.isComplete()).isTrue();
    assertThatThrownBy(() -> firstMessage(ofClient("ACME", PLAIN + "other=1;", settings)))
        .hasMessageContaining("No login module has registered the mechanism ACME");
  }

  @ParameterizedTest
  @CsvSource({
    LoginPlugins.CLIENT_HANDLER + ", com.acme.Absent was not found: put its jar into",
    "sasl.login.class, sasl.login.class"
  })
  void aClassThatAClientCannotUseIsRefusedAtOnce(String setting, String message) {
    var settings = Map.of(setting, "com.acme.Absent");
    assertThatThrownBy(() -> ofClient("PLAIN", PLAIN + ";", settings))
        .isInstanceOf(InvalidLoginException.class)
        .hasMessageContaining(message);
  }
}
