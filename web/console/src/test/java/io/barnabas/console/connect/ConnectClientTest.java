package io.barnabas.console.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.status.ConsoleMemory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a stub server; the conformance tests use a real Connect worker. */
class ConnectClientTest {
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private ConnectClient client;
  private volatile int status = 200;
  private volatile byte[] body = "{}".getBytes(UTF_8);

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(
              exchange.getRequestURI()
                  + " "
                  + exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.getResponseHeaders().set("Location", "/elsewhere");
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    client =
        new ConnectClient(
            ConnectAddress.parse(
                "http://ann:p%40ss@127.0.0.1:" + server.getAddress().getPort() + "/base/"));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aNameStaysOneSegmentBelowTheConfiguredAddress() {
    client.restartTask("../a b?c#d", 1);
    assertThatThrownBy(() -> client.restart("..", false)).isInstanceOf(BadRequestException.class);
    assertThat(requests)
        .containsExactly("/base/connectors/..%2Fa%20b%3Fc%23d/tasks/1/restart Basic YW5uOnBAc3M=");
  }

  @Test
  void aRedirectIsNotFollowedAndNoErrorQuotesASecret() {
    status = 307;
    body = "config: s3cret".getBytes(UTF_8);
    assertThatThrownBy(client::connectors)
        .hasMessageContaining("HTTP 307")
        .hasMessageNotContainingAny("s3cret", "ann", "ss@");
    assertThat(requests).hasSize(1);
  }

  @Test
  void aResponseBeyondTheBudgetOrOfAnotherProgramIsRefused() {
    body = "<html>".getBytes(UTF_8);
    assertThatThrownBy(client::connectors)
        .hasMessageContaining("does not respond as Kafka Connect");
    body = new byte[ConsoleMemory.MESSAGE_BYTES + 1];
    assertThatThrownBy(client::connectors).hasMessageContaining("exceeds");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:8083",
        "ftp://s3cret@h",
        "http://",
        "http://a:s3cret@h/?x",
        "http://a,b",
        "http://a:s3cret b@h"
      })
  void anAddressThatIsNoneIsRefusedWithoutBeingRepeated(String text) {
    assertThatThrownBy(() -> ConnectAddress.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("s3cret");
  }
}
