package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.http.RawClient;
import io.barnabas.console.login.Administrator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The HTTP servers work behind a reverse proxy on the broker's machine, and do not treat proxied
 * clients as local administrators.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReverseProxyTest {
  private static final String DIRECT = "HTTP/1.1";

  private final int consolePort = Ports.free();
  private final int proxyPort = Ports.free();
  private BrokerProcess broker;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    broker =
        BrokerProcess.start(
            BrokerSettings.in(folder)
                .with("console.port", "" + consolePort)
                .with("http.port", "" + proxyPort));
    broker.awaitOutput(Pattern.compile("See http://localhost:" + consolePort));
  }

  @AfterAll
  void stop() throws IOException {
    broker.close();
  }

  @Test
  void aDirectRequestNeedsNoPassword() throws IOException {
    assertThat(send(consolePort, "GET /api/session", DIRECT, ""))
        .contains("\"isAdministrator\":true");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.0",
        "HTTP/1.1\r\nForwarded: for=192.0.2.7",
        "HTTP/1.1\r\nVia: 1.1 gateway",
        "HTTP/1.1\r\nX-Real-IP: 192.0.2.7",
        "HTTP/1.1\r\nX-Forwarded-For: 127.0.0.1",
        "HTTP/1.1\r\nX-Forwarded-Proto: https",
        "HTTP/1.1\r\nx-forwarded-host: example.org",
        "HTTP/1.1\r\nX-FORWARDED-PREFIX:"
      })
  void aRequestWithASignOfAProxyIsAStrangers(String sign) throws IOException {
    assertIsStranger(consolePort, sign);
  }

  private static String pass(String location, int port, String path) {
    return "location %s { proxy_pass http://127.0.0.1:%d%s; }".formatted(location, port, path);
  }

  @Test
  void aVisitorOfNginxWithABareProxyPassIsAStranger(@TempDir Path folder) throws Exception {
    try (ReverseProxy nginx =
        ReverseProxy.nginx(folder, Ports.free(), pass("/", consolePort, ""))) {
      assertIsStranger(nginx.port(), DIRECT);
    }
  }

  @Test
  void theProxysStreamFlowsThroughNginx(@TempDir Path folder) throws Exception {
    try (ReverseProxy nginx = ReverseProxy.nginx(folder, Ports.free(), pass("/", proxyPort, ""));
        RawClient stream = new RawClient(nginx.port())) {
      produce(nginx.port(), "flow", "first");
      stream
          .send(RawClient.request("GET /topics/flow/stream?format=json", ""))
          .readTo("event: start");
      produce(nginx.port(), "flow", "second");

      assertThat(stream.readTo("second")).doesNotContain("first");
    }
  }

  private static void produce(int port, String topic, String value) {
    String body = "{\"records\":[{\"value\":\"" + value + "\"}]}";
    assertThat(
            RawClient.ask(
                port,
                "POST /topics/" + topic,
                body,
                "Content-Type: application/vnd.kafka.json.v2+json"))
        .contains("\"error\":null");
  }

  @Test
  void eachKindOfHaproxysChecksPasses(@TempDir Path folder) throws Exception {
    List<String> checks =
        List.of(
            "GET /ready",
            "HEAD /health",
            "/ready",
            "GET /ready\n  http-check send ver HTTP/1.1 hdr Host balancer.example");
    String backend =
        "backend %s\n  option httpchk %s\n  server s 127.0.0.1:%d check inter 200 \n  timeout check 60s\n";
    StringBuilder backends = new StringBuilder(backend.formatted("proxy", "GET /", proxyPort));
    checks.forEach(
        it -> backends.append(backend.formatted("b" + checks.indexOf(it), it, consolePort)));
    try (ReverseProxy haproxy = ReverseProxy.haproxy(folder, Ports.free(), backends.toString())) {
      Supplier<String> states = () -> RawClient.ask(haproxy.port(), "GET /stats;csv", "");
      Eventually.holds(
          () ->
              states.get().lines().filter(it -> it.contains("L7OK,200")).count()
                  == checks.size() + 1,
          states);
    }
  }

  /**
   * Uses a host name that is not a secure context, so that the browser sends the least request
   * metadata.
   *
   * @param upstream the path with which nginx replaces the prefix
   */
  @ParameterizedTest
  @CsvSource({"'', ''", "/kafka, ''", "/kafka, /"})
  @Tag("long")
  void aBrowserLogsInAndWatchesThroughNginx(String prefix, String upstream, @TempDir Path folder)
      throws Exception {
    int console = Ports.free();
    int proxy = Ports.free();
    int port = Ports.free();
    String url = "http://" + Browser.OTHER_HOST + ":" + port + prefix;
    BrokerSettings settings =
        BrokerSettings.in(folder).with("console.port", "" + console).with("http.port", "" + proxy);
    if (!prefix.isEmpty()) {
      settings = settings.with("console.public.url", url);
    }
    try (BrokerProcess behind = BrokerProcess.start(settings);
        ReverseProxy _ =
            ReverseProxy.nginx(
                folder,
                port,
                pass(prefix + "/", console, upstream)
                    + (prefix.isEmpty() ? "" : " location / { return 404; }"));
        Browser browser = Browser.start()) {
      behind.awaitReady();
      new Administrator(settings.dataFolder().resolve(Administrator.FILE)).set("wonderland");
      produce(proxy, "watched", "before");

      browser.open(url + "/");
      browser.type("password", "wonderland");
      browser.click("Log in");
      browser.clickOn("//nav//a[@href = '" + url + "/topics']");
      browser.click("watched");
      browser.see("before");
      assertThat(browser.run("return location.href")).startsWith(url + "/topics/watched");
      browser.open(browser.run("return location.href"));
      browser.see("before");
      produce(proxy, "watched", "meanwhile");
      browser.see("meanwhile");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void aTrustedProxyNamesItsVisitorsAndEndsTheTrustInLoopback(@TempDir Path folder)
      throws Exception {
    int console = Ports.free();
    BrokerSettings settings =
        BrokerSettings.in(folder)
            .with("console.port", "" + console)
            .with("console.trusted.proxies", "127.0.0.1");
    String sections =
        "  option forwardfor\n  default_backend b\nbackend b\n  server s 127.0.0.1:" + console;
    try (BrokerProcess behind = BrokerProcess.start(settings);
        ReverseProxy haproxy = ReverseProxy.haproxy(folder, Ports.free(), sections)) {
      behind.awaitReady();
      assertThat(RawClient.ask(console, "GET /api/topics", "")).startsWith("HTTP/1.1 401");

      new Administrator(settings.dataFolder().resolve(Administrator.FILE)).set("wonderland");
      assertThat(send(haproxy.port(), "GET /metrics", DIRECT, "")).startsWith("HTTP/1.1 401");
      assertThat(send(console, "GET /metrics", DIRECT, "")).startsWith("HTTP/1.1 200");
      String url = "http://127.0.0.1:" + haproxy.port();
      List<String> curl =
          List.of(
              "curl",
              "-s",
              "--noproxy",
              "*",
              "--interface",
              "127.0.0.7",
              "-H",
              "X-Forwarded-For: 192.0.2.7",
              "-b",
              folder + "/jar",
              "-c",
              folder + "/jar");
      String login = "{\"user\":\"admin\",\"password\":\"wonderland\"}";
      Command.run(
          "", Stream.concat(curl.stream(), Stream.of("-d", login, url + "/api/session")).toList());
      assertThat(
              Command.run("", Stream.concat(curl.stream(), Stream.of(url + "/api/audit")).toList())
                  .output())
          .contains("\"127.0.0.7\"")
          .doesNotContain("192.0.2.7");
    }
  }

  private void assertIsStranger(int port, String ending) throws IOException {
    assertThat(send(port, "GET /api/session", ending, "")).contains("\"isAdministrator\":false");
    assertThat(send(port, "POST /api/topics", ending, "{\"name\":\"mine\",\"partitions\":1}"))
        .startsWith("HTTP/1.1 401")
        .contains("through a proxy", "bin/barnabas password");
    assertThat(send(port, "POST /api/password", ending, "{\"password\":\"wonderland\"}"))
        .contains("the first password is set on the broker's own machine");
    assertThat(send(consolePort, "GET /api/topics", DIRECT, ""))
        .startsWith("HTTP/1.1 200")
        .doesNotContain("mine");
    for (String path : new String[] {"/health", "/ready", "/metrics"}) {
      assertThat(send(port, "GET " + path, ending, "")).as(path).startsWith("HTTP/1.1 200");
    }
  }

  /**
   * @param ending the end of the request line (the protocol), optionally followed by headers
   */
  private static String send(int port, String start, String ending, String body)
      throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(60_000);
      String request =
          "%s %s\r\nHost: localhost\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
              .formatted(start, ending, body.length(), body);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
