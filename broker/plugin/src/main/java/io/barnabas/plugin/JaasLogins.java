package io.barnabas.plugin;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Stages;
import io.barnabas.protocol.login.BearerClient;
import io.barnabas.protocol.login.ClientExchange;
import io.barnabas.protocol.login.ClientLogins;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.security.login.ClientCredentials;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates this process's outgoing connections, with credentials that its JAAS login module
 * gets from a login callback handler.
 */
final class JaasLogins extends Configuration implements ClientLogins {
  /** The fraction of a token's lifetime after which it is refreshed, as in Kafka's default. */
  private static final double REFRESH_AFTER = 0.8;

  private final Plugin plugin;
  private final String mechanism;
  private final AppConfigurationEntry jaas;
  private final @Nullable CallbackHandler handler;
  private final @Nullable Function<Subject, ClientLogins> exchanges;
  private CompletableFuture<Account> latest =
      CompletableFuture.failedFuture(new IllegalStateException("not logged in"));
  private volatile @Nullable Account lastGood;

  private record Account(ClientLogins logins, long refreshAtMs, long expiresAtMs) {}

  /** {@code exchanges} is null if the built-in SASL client of the mechanism is used. */
  JaasLogins(
      Plugin plugin,
      String mechanism,
      AppConfigurationEntry jaas,
      @Nullable CallbackHandler handler,
      @Nullable Function<Subject, ClientLogins> exchanges) {
    this.exchanges = exchanges;
    this.plugin = plugin;
    this.mechanism = mechanism;
    this.jaas = jaas;
    this.handler = handler;
  }

  @Override
  public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
    return new AppConfigurationEntry[] {jaas};
  }

  /** Keeps using a valid token while its refresh is running or has failed. */
  @Override
  public synchronized CompletionStage<ClientExchange> begin(String host) {
    long nowMs = System.currentTimeMillis();
    Account known = lastGood;
    if (latest.isDone() && (known == null || nowMs >= known.refreshAtMs())) {
      latest = plugin.call(Runnable::run, this::logIn).thenApply(it -> lastGood = it);
    }
    if (known != null && nowMs < known.expiresAtMs()) {
      return known.logins().begin(host);
    }
    return latest
        .thenCompose(it -> it.logins().begin(host))
        .exceptionallyCompose(
            recovery(
                cause ->
                    CompletableFuture.failedStage(
                        new LoginRefusedException(
                            String.valueOf(Stages.causeOf(cause).getMessage()), cause))));
  }

  private Account logIn() throws LoginException {
    Subject subject = new Subject();
    new LoginContext("KafkaServer", subject, handler, this).login();
    if (exchanges != null) {
      long nowMs = System.currentTimeMillis();
      long endMs =
          subject.getPrivateCredentials(OAuthBearerToken.class).stream()
              .mapToLong(OAuthBearerToken::lifetimeMs)
              .min()
              .orElse(Long.MAX_VALUE);
      return new Account(
          exchanges.apply(subject), nowMs + (long) ((endMs - nowMs) * REFRESH_AFTER), endMs);
    }
    if (!mechanism.equals(SaslServers.BEARER)) {
      Map<String, String> options =
          Map.of(
              "username",
              first(subject.getPublicCredentials(String.class)),
              "password",
              first(subject.getPrivateCredentials(String.class)));
      var entry = new JaasText.Entry(jaas.getLoginModuleName(), options, jaas.getLoginModuleName());
      return new Account(
          ClientCredentials.of(mechanism, entry, _ -> null), Long.MAX_VALUE, Long.MAX_VALUE);
    }
    OAuthBearerToken token = first(subject.getPrivateCredentials(OAuthBearerToken.class));
    String text = token.value();
    Map<String, String> extensions = new HashMap<>();
    subject.getPublicCredentials(SaslExtensions.class).forEach(it -> extensions.putAll(it.map()));
    long nowMs = System.currentTimeMillis();
    return new Account(
        _ -> CompletableFuture.completedStage(new BearerClient(text, extensions)),
        nowMs + (long) ((token.lifetimeMs() - nowMs) * REFRESH_AFTER),
        token.lifetimeMs());
  }

  private static <T> T first(Set<T> credentials) throws LoginException {
    return credentials.stream()
        .findFirst()
        .orElseThrow(() -> new LoginException("The login gave no credentials"));
  }
}
