package io.barnabas.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.protocol.login.LoginRefusedException;
import io.barnabas.security.proxy.Proxies;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenEndpointTest {
  private static final String TOKEN = "eyJhbGciOiJub25lIn0.e30.c2ln";
  private static final String URL_SETTING = "sasl.oauthbearer.token.endpoint.url";

  private final List<String> received = new CopyOnWriteArrayList<>();
  private final Queue<Integer> statuses = new java.util.concurrent.ConcurrentLinkedQueue<>();
  private final Map<String, String> settings = new HashMap<>();
  private final Map<String, String> options =
      new HashMap<>(Map.of("clientId", "app", "clientSecret", "s3cret"));
  private volatile String body = "{\"access_token\": \"" + TOKEN + "\", \"expires_in\": 3600}";
  private HttpServer provider;

  @BeforeEach
  void start() throws IOException {
    provider = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    provider.createContext("/", this::respond);
    provider.start();
    settings.put(URL_SETTING, "http://127.0.0.1:" + provider.getAddress().getPort() + "/token");
    settings.put("sasl.login.retry.backoff.ms", "1");
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String login =
          exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
      received.add(
          new String(Base64.getDecoder().decode(login), UTF_8)
              + " "
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      exchange.getResponseHeaders().add("Location", "/elsewhere");
      exchange.sendResponseHeaders(Objects.requireNonNullElse(statuses.poll(), 200), 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  @AfterEach
  void stop() {
    provider.stop(0);
  }

  private TokenEndpoint endpoint() {
    return new TokenEndpoint(options, settings::get);
  }

  private static String first(TokenEndpoint endpoint) throws LoginRefusedException {
    return new String(endpoint.fetch("broker").first(), UTF_8).replace('\u0001', '|');
  }

  private String postThroughProxy(String url) throws IOException {
    // The mock provider doubles as the proxy, since it accepts absolute request URIs.
    var environment = Map.of("http_proxy", "127.0.0.1:" + provider.getAddress().getPort());
    settings.put(URL_SETTING, url);
    return new OAuthEndpoint(
            URL_SETTING,
            "sasl.login.",
            options,
            settings::get,
            new Proxies(Properties::new, environment))
        .post("Basic YTpi", "form");
  }

  @Test
  void aProviderIsReachedThroughTheProxyOfTheEnvironment() throws IOException {
    assertThat(postThroughProxy("http://127.0.0.1:1/token")).isEqualTo(body);
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 407, 502})
  void aRefusalByTheProxyFailsTheRequestAndSaysWhatToSet(int status) {
    statuses.add(status);
    settings.put("sasl.login.retry.backoff.max.ms", "0");
    assertThatThrownBy(() -> postThroughProxy(settings.get(URL_SETTING)))
        .hasMessageContainingAll("HTTP " + status, "http_proxy", "NO_PROXY");
    assertThat(received).hasSize(1);
  }

  @Test
  void aRefusedTunnelIsNotRetried() throws IOException {
    try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(
          () -> {
            try (Socket client = proxy.accept()) {
              client.getOutputStream().write("HTTP/1.1 403 Forbidden\r\n\r\n".getBytes(UTF_8));
              client.getInputStream().readAllBytes();
            } catch (IOException closed) {
              // The client has the response.
            }
          });
      var environment = Map.of("https_proxy", "127.0.0.1:" + proxy.getLocalPort());
      settings.put(URL_SETTING, "https://127.0.0.1:1/token");
      var endpoint =
          new OAuthEndpoint(
              URL_SETTING,
              "sasl.login.",
              options,
              settings::get,
              new Proxies(Properties::new, environment));

      assertThatThrownBy(endpoint::get)
          .isInstanceOf(OAuthEndpoint.RefusalException.class)
          .hasMessageContainingAll("403", "https_proxy", "NO_PROXY");
    }
  }

  @Test
  void aRequestIsRetriedAfterAnOutageOfTheProxy() throws IOException {
    statuses.add(503);
    assertThat(postThroughProxy(settings.get(URL_SETTING))).isEqualTo(body);
  }

  @Test
  void aRefusalByTheProviderIsNotBlamedOnTheProxy() {
    statuses.add(400);
    assertThatThrownBy(() -> postThroughProxy(settings.get(URL_SETTING))).hasMessage("HTTP 400");
    assertThat(received).hasSize(1);
  }

  @Test
  void aTokenIsFetchedOnceDespiteAnOutageAndSentWithItsExtensions() throws Exception {
    options.putAll(Map.of("scope", "a b", "extension_pool", "p1"));
    statuses.addAll(List.of(503, 429));
    TokenEndpoint endpoint = endpoint();
    assertThat(List.of(first(endpoint), first(endpoint)))
        .containsOnly("n,,|auth=Bearer " + TOKEN + "|pool=p1||");
    assertThat(received)
        .hasSize(3)
        .containsOnly("app:s3cret grant_type=client_credentials&scope=a+b");
  }

  @Test
  void settingsGoBeforeOptionsAndAreTrimmedAsInKafka() throws Exception {
    settings.put("sasl.oauthbearer.client.credentials.client.secret", "a:b ");
    settings.put("sasl.oauthbearer.header.urlencode", "true ");
    first(endpoint());
    assertThat(received).containsExactly("app:a%3Ab grant_type=client_credentials");
  }

  @ParameterizedTest
  @ValueSource(ints = {302, 400, 401, 404})
  void aRefusalIsFinalAndSaysItsStatusAndCodeButNoSecret(int status) {
    settings.compute(
        URL_SETTING,
        (_, url) -> String.valueOf(url).replace("//", "//ann:s3cret@") + "?key=s3cret");
    statuses.add(status);
    body = "{\"error\": \"invalid_client\", \"error_description\": \"s3cret is wrong\"}";
    assertThatThrownBy(() -> first(endpoint()))
        .hasMessageContainingAll("/token", "HTTP " + status, "invalid_client")
        .hasMessageNotContaining("s3cret")
        .hasNoCause();
    assertThat(received).hasSize(1);
  }

  @Test
  void aResponseThatIsNoTokenOrTooLargeIsRefused() {
    body = "<html>s3cret";
    assertThatThrownBy(() -> first(endpoint()))
        .hasMessageContaining("no JSON web token")
        .hasMessageNotContaining("s3cret");
    body = " ".repeat((1 << 20) + 1);
    assertThatThrownBy(() -> first(endpoint())).hasMessageContaining("more than");
  }

  @Test
  void aFileIsReadAtEachLoginAndOnlyATokenLeavesIt(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("my token"), TOKEN + "\r\n");
    settings.put(URL_SETTING, file.toUri().toString());
    options.clear();
    TokenEndpoint endpoint = endpoint();
    assertThat(first(endpoint)).contains(TOKEN + "|");
    Files.writeString(file, "password=s3cret\n" + TOKEN);
    assertThatThrownBy(() -> first(endpoint))
        .hasMessageContaining("no JSON web token")
        .hasMessageNotContaining("s3cret");
  }

  @ParameterizedTest
  @CsvSource({
    "sasl.oauthbearer.token.endpoint.url, localhost/token",
    "sasl.oauthbearer.token.endpoint.url, http://ann:s3cret^@localhost/",
    "sasl.login.read.timeout.ms, 10s",
    "extension_auth, x",
    "extension_a1, x"
  })
  void aBadSettingIsNamedBeforeAnybodyIsAsked(String name, String value) {
    (name.startsWith("sasl.") ? settings : options).put(name, value);
    assertThatThrownBy(this::endpoint)
        .isInstanceOf(InvalidLoginException.class)
        .hasMessageContaining(name)
        .hasMessageNotContaining("s3cret");
  }
}
