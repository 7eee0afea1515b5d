package io.barnabas.console.outgoing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.barnabas.security.proxy.Proxies;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class HttpCallerTest {
  private static ServerIdentity identity;

  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> received = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void makeCertificate(@TempDir Path folder) throws Exception {
    identity = ServerIdentity.selfSigned(folder);
  }

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  private int serve(HttpServer server, String host, int status) throws IOException {
    server.bind(new InetSocketAddress(InetAddress.ofLiteral(host), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(
              status
                  + " "
                  + exchange.getRequestURI()
                  + " "
                  + exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
    servers.add(server);
    return server.getAddress().getPort();
  }

  private String plain(int status) throws IOException {
    return "127.0.0.1:" + serve(HttpServer.create(), "127.0.0.1", status);
  }

  private int secure() throws IOException {
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(new HttpsConfigurator(identity.context()));
    return serve(server, "127.0.0.1", 200);
  }

  private static HttpCaller caller(String urls) {
    return caller(urls, Map.of());
  }

  private static HttpCaller caller(String urls, Map<String, String> environment) {
    return new HttpCaller(
        Url.parseServers(urls),
        new Proxies(Properties::new, environment),
        Duration.ofMinutes(1),
        host -> {
          if (!host.equals("my_host")) {
            throw new UnknownHostException(host);
          }
          return InetAddress.ofLiteral("127.0.0.1");
        });
  }

  private static int send(HttpCaller caller, String method) throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder().method(method, HttpRequest.BodyPublishers.noBody());
    return caller.send(request, "/x", BodyHandlers.discarding()).statusCode();
  }

  private static int call(String urls, String method) throws IOException {
    try (HttpCaller caller = caller(urls)) {
      return send(caller, method);
    }
  }

  @Test
  void aProxyIsUsedUnlessItsServerIsListed() throws IOException {
    String server = "http://" + plain(200);
    String proxy = plain(204);
    try (HttpCaller proxied = caller(server, Map.of("HTTP_PROXY", proxy));
        HttpCaller listed = caller(server, Map.of("HTTP_PROXY", proxy, "NO_PROXY", "127.0.0.1"))) {
      send(proxied, "POST");
      send(listed, "POST");
    }
    assertThat(received).containsExactly("204 " + server + "/x null", "200 /x null");
  }

  @ParameterizedTest
  @CsvSource({"403, false", "407, false", "503, false", "403, true", "407, true"})
  void aServerThatTheProxyRefusesIsNotCalledDirectly(int status, boolean hasTls)
      throws IOException {
    String server =
        hasTls ? "https://127.0.0.1:" + secure() + "#certificate=any" : "http://" + plain(200);
    AtomicInteger asked = new AtomicInteger();
    try (ServerSocket proxy = refusingProxy(status, asked);
        HttpCaller caller =
            caller(
                server,
                Map.of(
                    hasTls ? "https_proxy" : "http_proxy", "127.0.0.1:" + proxy.getLocalPort()))) {
      for (String method : List.of("GET", "POST")) {
        assertThatThrownBy(() -> send(caller, method))
            .hasMessageContainingAll("HTTP " + status, "_proxy", "NO_PROXY");
      }
    }
    assertThat(asked).hasValue(2);
    assertThat(received).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 502, 504})
  void aWriteThatMayHaveArrivedThroughTheProxyIsNotRepeated(int status) throws IOException {
    try (HttpCaller caller =
        caller(
            "http://" + plain(200) + ",http://" + plain(200),
            Map.of("http_proxy", plain(status)))) {
      assertThatThrownBy(() -> send(caller, "POST")).hasMessageContaining("HTTP " + status);
    }
    assertThat(received).hasSize(1);
  }

  @Test
  void aServersOwnErrorPassesThroughTheProxy() throws IOException {
    String proxy = plain(200);
    servers
        .getLast()
        .createContext(
            "/x",
            exchange -> {
              exchange.getResponseHeaders().add("Content-Type", "application/json");
              exchange.sendResponseHeaders(403, -1);
              exchange.close();
            });
    try (HttpCaller caller = caller("http://" + plain(200), Map.of("http_proxy", proxy))) {
      assertThat(send(caller, "GET")).isEqualTo(403);
    }
  }

  @Test
  void aFailureNamesTheProxyButNotItsPassword() throws IOException {
    String closed = plain(200);
    stop();
    try (ServerSocket proxy = refusingProxy(403, new AtomicInteger());
        HttpCaller caller =
            caller(
                "https://" + closed,
                Map.of("HTTPS_PROXY", "me:hunter2@127.0.0.1:" + proxy.getLocalPort()))) {
      assertThatThrownBy(() -> send(caller, "POST"))
          .hasMessageContainingAll("HTTP 403", "HTTPS_PROXY")
          .hasMessageNotContaining("hunter2");
    }
  }

  /** Uses a raw socket, because the JDK's HTTP server does not support CONNECT. */
  private static ServerSocket refusingProxy(int status, AtomicInteger asked) throws IOException {
    ServerSocket listener = new ServerSocket(0, 9, InetAddress.ofLiteral("127.0.0.1"));
    String response =
        "HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    Thread.startVirtualThread(
        () -> {
          while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
              new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                  .lines()
                  .takeWhile(it -> !it.isEmpty())
                  .forEach(_ -> {});
              asked.incrementAndGet();
              client.getOutputStream().write(response.getBytes(UTF_8));
            } catch (IOException _) {
              // The test has closed the listener.
            }
          }
        });
    return listener;
  }

  @Test
  void aHostWithAnUnderscoreIsReached() throws IOException {
    call("HTTP://a:b@" + plain(200).replace("127.0.0.1", "My_Host") + "/base/", "GET");
    assertThat(received).containsExactly("200 /base/x Basic YTpi");
    assertThatThrownBy(() -> call("http://no_host", "GET")).hasMessageContaining("name is unknown");
  }

  @Test
  void anIpv6AddressIsReached() throws IOException {
    assumeTrue(java.net.NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null);
    assertThat(call("http://[::1]:" + serve(HttpServer.create(), "::1", 200), "GET"))
        .isEqualTo(200);
  }

  @Test
  void aReadGoesOnToTheNextServerWithThatOnesCredentialsAndStaysThere() throws IOException {
    try (HttpCaller caller =
        caller("http://no_host, http://a:b@" + plain(503) + ", http://" + plain(200))) {
      send(caller, "GET");
      send(caller, "GET");
    }
    assertThat(received).containsExactly("503 /x Basic YTpi", "200 /x null", "200 /x null");
  }

  @Test
  void aWriteGoesOnOnlyIfItWasNotSent() throws IOException {
    // A socket that is bound and does not listen refuses connections.
    try (Socket refusing = new Socket()) {
      refusing.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
      String dead = "http://127.0.0.1:" + refusing.getLocalPort();
      assertThat(call(dead + ",http://" + plain(503) + ",http://" + plain(200), "POST"))
          .isEqualTo(503);
      assertThatThrownBy(() -> call(dead, "POST")).hasMessageContaining("nothing accepts");
    }
    assertThat(received).hasSize(1);
  }

  @Test
  void aSelfSignedCertificateIsTrustedByItsFingerprintOnly() throws IOException {
    int port = secure();
    String url = "https://a:b@127.0.0.1:" + port;
    assertThatThrownBy(() -> call(url, "GET"))
        .hasMessageContainingAll("not trusted", "#certificate=");
    assertThatThrownBy(() -> call(url + "#certificate=" + "0".repeat(64), "GET"))
        .hasMessageContaining("another fingerprint");
    assertThat(received).isEmpty();

    assertThat(
            call("https://a:b@my_host:" + port + "#certificate=" + identity.fingerprint(), "GET"))
        .isEqualTo(200);
    assertThat(call("https://localhost:" + port + "#certificate=any", "GET")).isEqualTo(200);
  }

  @Test
  void theTrustStoreOfTheJvmIsUsedAndTheHostNameChecked() throws Exception {
    int port = secure();
    SSLContext before = SSLContext.getDefault();
    SSLContext.setDefault(identity.context());
    try {
      assertThat(call("https://127.0.0.1:" + port, "GET")).isEqualTo(200);
      assertThatThrownBy(() -> call("https://localhost:" + port, "GET"))
          .hasMessageContainingAll("TLS handshake", "localhost");
    } finally {
      SSLContext.setDefault(before);
    }
  }

  @Test
  void aWrongSchemeIsPointedOut() throws IOException {
    assertThatThrownBy(() -> call("http://127.0.0.1:" + secure(), "POST"))
        .hasMessageContaining("https://");
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofVirtual().start(() -> refuseInPlainText(server));
      assertThatThrownBy(() -> call("https://127.0.0.1:" + server.getLocalPort(), "POST"))
          .hasMessageContaining("write http://");
    }
  }

  private static void refuseInPlainText(ServerSocket server) {
    try (Socket socket = server.accept()) {
      socket.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
      byte[] _ = socket.getInputStream().readAllBytes();
    } catch (IOException _) {
      // The client has gone.
    }
  }
}
