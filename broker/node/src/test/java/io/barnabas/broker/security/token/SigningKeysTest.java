package io.barnabas.broker.security.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Defects;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.security.login.ClientCredentials;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.jose4j.base64url.Base64Url;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.OctJwkGenerator;
import org.jose4j.jwk.OkpJwkGenerator;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tokens and key sets of a provider whose certificate is from a private CA. */
@Timeout(120)
@Tag("slow")
class SigningKeysTest {
  private static final String PREFIX = "sasl.oauthbearer.";
  private static final String UNAVAILABLE = "503";

  private final Queue<String> first = new ConcurrentLinkedQueue<>();
  private final Semaphore requests = new Semaphore(0);
  private final Map<String, String> settings = new HashMap<>();
  private final List<JsonWebTokens> opened = new ArrayList<>();
  private volatile String published = "";
  private HttpsServer provider;
  private Map<String, String> trust;

  @BeforeEach
  void startProvider() throws Exception {
    Instant from = Instant.now().minusSeconds(60);
    Authority ca = Authority.create("CN=CA", from, Duration.ofDays(1));
    Identity own = ca.issue("CN=provider", List.of("127.0.0.1"), from, Duration.ofDays(1));
    trust = Map.of("ssl.truststore.certificates", ca.identity().certificatePem());
    Map<String, String> keys =
        Map.of(
            "ssl.keystore.key",
            own.keyPem(),
            "ssl.keystore.certificate.chain",
            own.certificatePem(),
            "ssl.provider",
            "SunJSSE");
    provider = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(JdkTls.load(TlsSettings.from(keys::get)).keys().getKeyManagers(), null, null);
    provider.setHttpsConfigurator(new HttpsConfigurator(tls));
    provider.createContext(
        "/keys",
        exchange -> {
          try (exchange) {
            String body = Objects.requireNonNullElse(first.poll(), published);
            requests.release();
            exchange.sendResponseHeaders(body.equals(UNAVAILABLE) ? 503 : 200, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
    provider.start();
    settings.put(
        PREFIX + "jwks.endpoint.url",
        "https://127.0.0.1:" + provider.getAddress().getPort() + "/keys");
    settings.put(PREFIX + "allow.unverified.issuer", "true");
    settings.put(PREFIX + "allow.unverified.audience", "true");
  }

  @AfterEach
  void stop() {
    opened.forEach(JsonWebTokens::close);
    provider.stop(0);
  }

  private JsonWebTokens open() {
    opened.add(
        JsonWebTokens.of(BrokerConfig.parse(settings, new HostDefaults(1, "data")), "L", trust));
    return opened.getLast();
  }

  private static PublicJsonWebKey newKey() throws JoseException {
    return EcJwkGenerator.generateJwk(EllipticCurves.P256);
  }

  private static String token(JsonWebKey key, String algorithm, String... critical)
      throws JoseException {
    JsonWebSignature token = new JsonWebSignature();
    token.setPayload(
        "{\"sub\":\"ann\",\"iss\":\"any\",\"aud\":\"any\",\"exp\":"
            + (Instant.now().getEpochSecond() + 600)
            + "}");
    token.setAlgorithmHeaderValue(algorithm);
    token.setKey(key instanceof PublicJsonWebKey pair ? pair.getPrivateKey() : key.getKey());
    token.setDoKeyValidation(false);
    if (critical.length > 0) {
      token.setCriticalHeaderNames(critical);
    }
    return token.getCompactSerialization();
  }

  /**
   * Waits for three fetches: the first may already be running, and the third starts only after the
   * second was applied.
   */
  private void publishAndAwait(String keys) throws InterruptedException {
    published = keys;
    requests.drainPermits();
    requests.acquire(3);
  }

  @Test
  void soundKeysVerifyWithoutKidAndOthersNever() throws Exception {
    PublicJsonWebKey rsa = RsaJwkGenerator.generateJwk(2048);
    PublicJsonWebKey weak = RsaJwkGenerator.generateJwk(512);
    PublicJsonWebKey edwards = OkpJwkGenerator.generateJwk("Ed25519");
    PublicJsonWebKey curve = newKey();
    PublicJsonWebKey encrypting = newKey();
    encrypting.setUse("enc");
    JsonWebKey shared = OctJwkGenerator.generateJwk(256);
    published =
        new JsonWebKeySet(weak, rsa, edwards, newKey(), curve, encrypting, shared)
            .toJson()
            .replace("[", "[{\"kty\":\"EC\",\"crv\":\"P-999\",\"x\":\"AA\",\"y\":\"AA\"},");
    JsonWebTokens tokens = open();
    for (String good :
        List.of(
            token(rsa, "PS256"),
            token(rsa, "RS512"),
            token(curve, "ES256"),
            token(edwards, "EdDSA"))) {
      assertThat(tokens.verify(good).subject()).isEqualTo("ann");
    }
    String nested =
        Base64Url.encodeUtf8ByteRepresentation(
                "{\"alg\":" + "[".repeat(50_000) + "]".repeat(50_000) + "}")
            + ".e30.AA";
    for (String bad :
        List.of(
            token(weak, "RS256"),
            token(encrypting, "ES256"),
            token(shared, "HS256"),
            token(rsa, "RS256", "unknown"),
            nested)) {
      assertThatThrownBy(() -> tokens.verify(bad))
          .isInstanceOf(LoginRefusedException.class)
          .hasMessageNotContaining("eyJ");
    }
  }

  @Test
  void keysSurviveOutagesAndAreRevokedByTheTimer() throws Exception {
    settings.put("sasl.oauthbearer.jwks.endpoint.refresh.ms", "10");
    settings.put("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "0");
    PublicJsonWebKey old = newKey();
    published = new JsonWebKeySet(old).toJson();
    JsonWebTokens tokens = open();
    for (String outage : List.of(UNAVAILABLE, "{\"keys\":[]}", "<html>", "{\"keys\":3}")) {
      publishAndAwait(outage);
      assertThat(tokens.verify(token(old, "ES256")).subject()).isEqualTo("ann");
    }
    PublicJsonWebKey next = newKey();
    publishAndAwait(new JsonWebKeySet(next).toJson());
    assertThatThrownBy(() -> tokens.verify(token(old, "ES256")))
        .isInstanceOf(LoginRefusedException.class);
    assertThat(tokens.verify(token(next, "ES256")).subject()).isEqualTo("ann");
  }

  @Test
  @Timeout(30)
  void theRefreshSurvivesAnErrorAndReportsIt() throws Exception {
    String keySet = new JsonWebKeySet(newKey()).toJson();
    Error planted = new StackOverflowError("planted");
    AtomicInteger fetches = new AtomicInteger();
    SigningKeys.Provider failingOnce =
        () -> {
          if (fetches.incrementAndGet() == 2) {
            throw planted;
          }
          requests.release();
          return keySet;
        };
    try (var _ = new SigningKeys("provider", failingOnce, 10)) {
      requests.acquire(2);
    }
    assertThat(Defects.drain()).containsExactly(planted);
  }

  @Test
  void theStartRetriesAndTrustsOnlyTheNamedCa() throws Exception {
    settings.put(PREFIX + "jwks.endpoint.retry.backoff.max.ms", "100000");
    PublicJsonWebKey key = newKey();
    published = new JsonWebKeySet(key).toJson();
    first.addAll(List.of(UNAVAILABLE, UNAVAILABLE));
    assertThat(open().verify(token(key, "ES256")).subject()).isEqualTo("ann");
    trust = Map.of();
    assertThatThrownBy(this::open)
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("PKIX");
  }

  @Test
  void aTokenRequestRetriesAndCarriesExtensions() throws Exception {
    first.add(UNAVAILABLE);
    published = "{\"access_token\":\"eyA.b.c\"}";
    assertThat(logIn("/keys", Map.of("sasl.login.retry.backoff.max.ms", "100000")))
        .contains("Bearer eyA.b.c\u0001pool=7\u0001");
  }

  /** An initial back-off equal to the maximum allows at most one retry. */
  @Test
  void theFirstPauseDecidesHowOftenAProviderIsAsked() {
    published = UNAVAILABLE;
    settings.put("sasl.oauthbearer.jwks.endpoint.retry.backoff.ms", "500");
    settings.put("sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms", "500");
    assertThatThrownBy(this::open).hasMessageContaining(UNAVAILABLE);
    assertThat(requests.drainPermits()).isBetween(1, 2);

    var pauses =
        Map.of("sasl.login.retry.backoff.ms", "500", "sasl.login.retry.backoff.max.ms", "500");
    assertThatThrownBy(() -> logIn("/keys", pauses)).hasMessageContaining(UNAVAILABLE);
    assertThat(requests.drainPermits()).isBetween(1, 2);
  }

  @Test
  void aTokenIsRequestedWithTheClientsIdSecretAndScope() throws Exception {
    Queue<String> seen = new ConcurrentLinkedQueue<>();
    provider.createContext(
        "/token",
        exchange -> {
          try (exchange) {
            seen.add(exchange.getRequestHeaders().getFirst("Authorization"));
            seen.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"access_token\":\"eyA.b.c\"}".getBytes(UTF_8));
          }
        });

    logIn(
        "/token",
        Map.of(
            "sasl.oauthbearer.client.credentials.client.id", "ann",
            "sasl.oauthbearer.client.credentials.client.secret", "pw",
            "sasl.oauthbearer.scope", "read write"));

    assertThat(seen)
        .containsExactly("Basic YW5uOnB3", "grant_type=client_credentials&scope=read+write");
  }

  /**
   * Linux ignores connection attempts while the backlog is full. The default connect timeout would
   * exceed the test's timeout.
   */
  @Test
  @EnabledOnOs(OS.LINUX)
  @Timeout(9)
  void aProviderThatAcceptsNoConnectionTimesOut() throws Exception {
    InetAddress host = InetAddress.getByName("127.0.0.1");
    try (ServerSocket full = new ServerSocket(0, 1, host);
        var _ = new Socket(host, full.getLocalPort());
        var _ = new Socket(host, full.getLocalPort())) {
      settings.put("sasl.login.connect.timeout.ms", "20");
      settings.put("sasl.login.retry.backoff.max.ms", "0");

      assertThatThrownBy(() -> logInAt("http://127.0.0.1:" + full.getLocalPort()))
          .hasMessageContaining("Connect timed out");
    }
  }

  @Test
  void aSilentProviderTimesOut() {
    provider.createContext("/silent", _ -> {});
    assertThatThrownBy(
            () ->
                logIn(
                    "/silent",
                    Map.of(
                        "sasl.login.read.timeout.ms", "1", "sasl.login.retry.backoff.max.ms", "0")))
        .hasMessageContaining("timed out");
  }

  private String logIn(String path, Map<String, String> more) throws Exception {
    settings.putAll(more);
    return logInAt("https://127.0.0.1:" + provider.getAddress().getPort() + path);
  }

  private String logInAt(String url) throws Exception {
    settings.put(PREFIX + "token.endpoint.url", url);
    Map<String, String> options = new HashMap<>(trust);
    options.put("extension_pool", "7");
    return new String(
        ClientCredentials.of(
                "OAUTHBEARER",
                new JaasText.Entry("OAuthBearerLoginModule", options, "OAuthBearerLoginModule"),
                settings::get)
            .begin("host")
            .toCompletableFuture()
            .get()
            .first(),
        UTF_8);
  }
}
