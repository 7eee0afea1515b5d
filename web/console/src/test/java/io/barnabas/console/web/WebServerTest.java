package io.barnabas.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.http.Site;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.observability.status.Permit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WebServerTest {
  private record Loopback(String host, int port, boolean anyPort, Optional<TlsContext> tls)
      implements Endpoint {}

  private record Everybody() implements Entrance {
    @Override
    public String nameOf(Visitor visitor) {
      return "ann";
    }

    @Override
    public Permit permitOf(Visitor visitor) {
      return Permit.EVERYTHING;
    }
  }

  @Test
  void anOriginThatIsNotTheHostGetsScriptsButNoData() throws IOException {
    try (WebServer server =
        WebServer.open(new Loopback("127.0.0.1", 0, false, Optional.empty()), Site.DIRECT)) {
      Routes data = new Routes().get("/api/topics", _ -> Answer.text("secret"));
      server.start(new Routes(), () -> data, new Everybody());

      assertThat(get(server, "/app.js")).startsWith("HTTP/1.1 200").contains("import ");
      assertThat(get(server, "/api/topics")).startsWith("HTTP/1.1 403").doesNotContain("secret");
    }
  }

  /** Sends a browser's request the way nginx forwards it with a plain {@code proxy_pass}. */
  private static String get(WebServer server, String path) throws IOException {
    int port = URI.create(server.url()).getPort();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request =
          "GET %s HTTP/1.0\r\nHost: 127.0.0.1\r\nOrigin: http://console.test\r\n\r\n"
              .formatted(path);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
