package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy on the broker's machine does not make its visitors administrators. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReverseProxyTest {
  private static final String DIRECT = "HTTP/1.1";

  private final int consolePort = Ports.free();
  private BrokerProcess broker;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    broker = BrokerProcess.start(BrokerSettings.in(folder).with("console.port", "" + consolePort));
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

  @Test
  @Tag("long")
  void aVisitorOfNginxWithABareProxyPassIsAStranger(@TempDir Path folder) throws Exception {
    int port = Ports.free();
    Files.writeString(
        folder.resolve("nginx.conf"),
        """
      daemon off; master_process off; pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp;
        uwsgi_temp_path tmp; scgi_temp_path tmp;
        server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; } }
      }
      """
            .formatted(port, consolePort));
    Process nginx =
        new ProcessBuilder("nginx", "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
            .inheritIO()
            .start();
    try {
      Eventually.holds(() -> isListening(port), () -> nginx);
      assertIsStranger(port, DIRECT);
    } finally {
      nginx.destroyForcibly().waitFor();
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

  private static boolean isListening(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * @param ending of the request line: the protocol, and perhaps headers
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
