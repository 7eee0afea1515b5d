package io.barnabas.console.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.console.audit.UnconfirmedChangeException;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes at a stub worker that has the connector {@code old}. */
class ConnectChangesTest {
  private static final ConnectorConfig.Changes EDIT =
      new ConnectorConfig.Changes(Map.of("topics", "b"));
  private static final Duration MOMENT = Duration.ofMillis(200);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final List<String> changes = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final ConnectAddress address;
  private final ConnectClient client;
  private volatile int status = 200;
  private volatile String body = "{}";
  private volatile long delayMs;

  ConnectChangesTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("localhost"), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    address = ConnectAddress.parse("http://localhost:" + server.getAddress().getPort());
    client = new ConnectClient(address);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    String request = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    if (request.equals("GET /connectors/old/config")) {
      respond(exchange, 200, "{'topics':'a','db.password':'s3cret'}");
    } else if (request.equals("GET /connectors/new/config")) {
      respond(exchange, 404, "{'message':'Connector new not found'}");
    } else {
      changes.add(request + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS)
          .execute(() -> respond(exchange, status, body));
    }
  }

  private static void respond(HttpExchange exchange, int status, String json) {
    byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (IOException _) {
      // The client has timed out.
    }
  }

  private static NewConnector wanted(String more) {
    String json = "{'values':{'name':'new','connector.class':'Sink'}" + more + "}";
    return Json.read(json.replace('\'', '"').getBytes(UTF_8), NewConnector.class);
  }

  @Test
  void validationsAndChangesMayTakeAsLongAsConnectAllows() {
    assertThat(client.workTime()).isGreaterThan(Duration.ofSeconds(90));
    delayMs = 2 * MOMENT.toMillis();
    ConnectClient patient = new ConnectClient(address, MOMENT, MINUTE);
    assertThat(patient.validate(wanted("").config())).isEmpty();
    patient.create(wanted(""));
    patient.reconfigure("old", EDIT);
    assertThat(changes).hasSize(3);
  }

  @Test
  void aChangeWithoutAResponseIsUnconfirmedUnlessItWasNotSent() {
    delayMs = MINUTE.toMillis();
    ConnectClient hasty = new ConnectClient(address, MINUTE, MOMENT);
    assertThatThrownBy(() -> hasty.delete("old"))
        .isInstanceOf(UnconfirmedChangeException.class)
        .hasMessageContaining("may still be applied");
    assertThatThrownBy(() -> hasty.validate(wanted("").config()))
        .isNotInstanceOf(UnconfirmedChangeException.class);
    server.stop(0);
    assertThatThrownBy(() -> client.delete("old"))
        .isNotInstanceOf(UnconfirmedChangeException.class)
        .hasMessageContaining("unreachable");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          500 | {'message':'Request timed out. Validating s3cret'}   | true  | Validating [hidden]
          500 | {'message':'IO Error trying to forward REST request'} | true  | forward
          500 | {'message':'Failed to write to config topic; this'}   | true  | config topic
          500 | {'message':'Failed to alter consumer group offsets'}  | true  | group offsets
          500 | {'message':'Failed to reset consumer group offsets'}  | true  | group offsets
          500 | {'message':'Failed to modify offsets for source x'}   | true  | modify offsets
          500 | {'message':'An error of a later release'}             | true  | later release
          503 | {'message':'upstream connect error'}                  | true  | HTTP 503
          504 | <html>s3cret</html>                                   | true  | HTTP 504
          500 | {'message':'Failed to find any class s3cret'}         | false | any class [hidden]
          400 | {'message':'Invalid timeout s3cret'}                  | false | Invalid timeout
          409 | {'message':'stale configuration'}                     | false | try again
          """)
  void anErrorSaysWhetherAnEditMayHaveBeenApplied(
      int code, String response, boolean isUnconfirmed, String shown) {
    status = code;
    body = response;
    assertThatThrownBy(() -> client.reconfigure("old", EDIT))
        .hasMessageContaining(shown)
        .hasMessageNotContaining("s3cret")
        .matches(it -> (it instanceof UnconfirmedChangeException) == isUnconfirmed);
  }

  @Test
  void anInitialStateIsSentUnlessItIsTheDefault() {
    client.create(wanted(",'initial_state':'stopped'"));
    client.create(wanted(",'initial_state':'RUNNING'"));
    assertThat(changes.getFirst()).contains("\"initial_state\":\"STOPPED\"");
    assertThat(changes.getLast()).startsWith("POST /connectors").doesNotContain("initial_state");
    assertThatThrownBy(() -> wanted(",'initial_state':'asleep'"))
        .hasMessageContaining("RUNNING, PAUSED, STOPPED");
  }

  @Test
  void anOlderWorkerIsToldFromAMissingConnector() {
    status = 404;
    body = "{'message':'Unknown connector gone'}";
    assertThatThrownBy(() -> client.stop("gone")).hasMessageContaining("no such connector");
    body = "{'message':'HTTP 404 Not Found'}";
    assertThatThrownBy(() -> client.stop("old")).hasMessageContaining("Connect 3.5 or later");
    status = 405;
    body = "{'message':'HTTP 405 Method Not Allowed'}";
    assertThatThrownBy(() -> client.resetOffsets("old")).hasMessageContaining("Connect 3.6");
    status = 500;
    body = "{'message':'Unrecognized field initial_state'}";
    assertThatThrownBy(() -> client.create(wanted(",'initial_state':'PAUSED'")))
        .hasMessageContaining("Connect 3.7");
  }

  @Test
  void offsetsKeepTheirDigitsAndHideSecrets() {
    body = "{'offsets':[{'partition':{'db':'x/s3cret'},'offset':{'lsn':9007199254740993}}]}";
    ConnectorOffsets shown = client.offsets("old");
    assertThat(shown.json()).contains("x/[hidden]", "9007199254740993");
    assertThatThrownBy(() -> client.alterOffsets("old", shown))
        .hasMessageContaining("replace [hidden]");
    body = "{'message':'altered'}";
    assertThat(
            client.alterOffsets("old", new ConnectorOffsets(shown.json().replace("[hidden]", ""))))
        .isEqualTo("altered");
    assertThat(changes.getLast()).contains("PATCH /connectors/old/offsets", "9007199254740993");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{", "[]", "{'offsets':[]}", "{'offsets':[{'partition':{},'ofset':{}}]}"})
  void malformedOffsetsAreNotSent(String json) {
    assertThatThrownBy(
            () -> client.alterOffsets("old", new ConnectorOffsets(json.replace('\'', '"'))))
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining("write the offsets as JSON");
    assertThat(changes).isEmpty();
  }
}
