package io.barnabas.registry.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("slow")
class HttpFrontTest {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final String JSON = "Content-Type: application/json";
  private static final String HOST = "Host: localhost";

  private final CompletableFuture<Void> writeFailed = new CompletableFuture<>();
  private FakeAccess access;
  private HttpFront front;

  private void start(Map<String, String> settings, Duration transferTime) {
    access = new FakeAccess(settings);
    front = new HttpFront("test", access.config.httpProxy().orElseThrow(), access.config);
    Routes routes =
        new Routes()
            .post(
                "/echo/{name}",
                request -> Response.json(List.of(request.path("name"), request.json())))
            .get(
                "/user",
                request -> {
                  request.caller().requireCurrent();
                  return Response.json(request.caller().requester().principal().name());
                })
            .get(
                "/broken",
                _ ->
                    new Response.Chunked(
                        200,
                        json -> {
                          json.writeStartArray();
                          throw new HttpError(500, "half way");
                        }))
            .get(
                "/endless",
                _ ->
                    new Response.Events(
                        out -> {
                          try {
                            while (true) {
                              out.write(new byte[1 << 16]);
                            }
                          } finally {
                            writeFailed.complete(null);
                          }
                        }));
    front.start(
        routes, "application/json", access, new HttpLimits(1 << 20, 4000, 1, LONG, transferTime));
  }

  @AfterEach
  void stop() {
    if (front != null) {
      front.close();
    }
  }

  private Socket send(String line, String body, String... headers) throws IOException {
    Socket socket = new Socket("localhost", URI.create(front.url()).getPort());
    socket
        .getOutputStream()
        .write(
            (line
                    + " HTTP/1.1\r\nConnection: close\r\n"
                    + String.join("\r\n", headers)
                    + "\r\n\r\n"
                    + body)
                .getBytes(UTF_8));
    return socket;
  }

  private String ask(String line, String body, String... headers) throws IOException {
    try (Socket socket = send(line, body, headers)) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private String post(String body, String headers) throws IOException {
    return ask("POST /echo/a%2Fb+c", body, HOST, headers, "Content-Length: " + body.length());
  }

  @Test
  void pathsAreDecodedAndNumbersKept() throws IOException {
    start(Map.of(), LONG);
    assertThat(post("0.1000000000000000000010", JSON))
        .endsWith("[\"a/b+c\",0.1000000000000000000010]");
    assertThat(ask("GET /echo/a", "", HOST)).contains("{\"error_code\":405,");
    assertThat(ask("GET /none", "", HOST)).contains("{\"error_code\":404,");
  }

  @Test
  void optionsNamesTheMethodsOfAPathButNotToOtherSites() throws IOException {
    start(Map.of(), LONG);
    assertThat(ask("OPTIONS /echo/a", "", HOST)).startsWith("HTTP/1.1 200").contains("Allow: POST");
    assertThat(ask("OPTIONS /none", "", HOST)).startsWith("HTTP/1.1 404");
    assertThat(ask("OPTIONS /echo/a", "", HOST, "Origin: https://site.example"))
        .startsWith("HTTP/1.1 403");
  }

  @Test
  void aWebPageCannotUseIt() throws IOException {
    start(Map.of(), LONG);
    assertThat(post("1", "Content-Type: text/plain")).contains("\"error_code\":415");
    assertThat(post("1", "Origin: https://site.example")).contains("\"error_code\":403");
    assertThat(post("1", "Accept: */*")).as("a program may leave the type out").endsWith(",1]");
    assertThat(post("1", JSON + "\r\nOrigin: https://site.example")).contains("\"error_code\":403");
    assertThat(ask("GET /user", "", "Host: rebound.example")).contains("\"error_code\":403");
    assertThat(ask("GET /user", "", HOST, "Sec-Fetch-Site: cross-site"))
        .contains("\"error_code\":403");
    assertThat(ask("GET /user", "", HOST, "Sec-Fetch-Mode: cors"))
        .as("Node's fetch")
        .endsWith("\"ANONYMOUS\"");
  }

  @Test
  void aBodyBeyondALimitIsToldWhichOne() throws IOException {
    start(Map.of(), LONG);
    String large = "1".repeat(4001);
    assertThat(post(large, JSON)).contains("\"error_code\":413", "4000 bytes");
    assertThat(
            ask(
                "POST /echo/a",
                "fa1\r\n" + large + "\r\n0\r\n\r\n",
                HOST,
                JSON,
                "Transfer-Encoding: chunked"))
        .contains("4000 bytes");
    assertThat(post("[".repeat(101), JSON)).contains("\"error_code\":413", "depth", "100");
    assertThat(post("[" + "1,".repeat(1500) + "1]", JSON)).contains("\"error_code\":413", "500");
    assertThat(post("1 2", JSON)).contains("\"error_code\":400");
  }

  @Test
  void slowSendersAndReadersAreDisconnected() throws Exception {
    start(Map.of(), Duration.ofMillis(300));
    assertThat(ask("POST /echo/a", "1", HOST, JSON, "Content-Length: 2")).isEmpty();
    while (!writeFailed.isDone()) {
      // On a stalled machine the deadline can pass before the stream has begun.
      try (Socket socket = send("GET /endless", "", HOST)) {
        if (socket.getInputStream().read() >= 0) {
          assertThat(writeFailed).succeedsWithin(LONG);
        }
      }
    }
  }

  @Test
  void streamsAreLimitedAndLeaveRoomForRequests() throws IOException {
    start(Map.of(), LONG);
    try (Socket first = send("GET /endless", "", HOST)) {
      assertThat(first.getInputStream().read()).isEqualTo('H');
      assertThat(ask("GET /endless", "", HOST)).contains("\"error_code\":503", "limit of 1 open");
      assertThat(post("1", JSON)).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void aResponseThatFailsHalfWayDoesNotLookWhole() throws IOException {
    start(Map.of(), LONG);
    assertThat(ask("GET /broken", "", HOST)).doesNotContain("[]").doesNotEndWith("0\r\n\r\n");
  }

  @Test
  void aSaslListenerWantsAPasswordOrALiveToken() throws IOException {
    start(
        Map.of(
            "listeners",
            "PLAINTEXT://:1,SASL_PLAINTEXT://:2",
            "sasl.enabled.mechanisms",
            "PLAIN,OAUTHBEARER"),
        LONG);
    assertThat(ask("GET /none", "", HOST)).contains("\"error_code\":40101", "Basic realm");
    for (String bad :
        List.of(
            "Basic !",
            "Basic YW5u",
            "Basic YW5uOg==",
            "Bearer forged",
            "Bearer 1",
            "Negotiate x")) {
      assertThat(ask("GET /user", "", HOST, "Authorization: " + bad))
          .as(bad)
          .contains("\"error_code\":40101");
    }
    assertThat(ask("GET /user", "", HOST, "Authorization: Basic YW5uOnNlY3JldA=="))
        .endsWith("\"ann\"");
    assertThat(ask("GET /user", "", HOST, "Authorization: Bearer " + Long.MAX_VALUE))
        .endsWith("\"dave\"");
  }

  @Test
  void certificatesThatAreRequiredAtRunTimeClosePlainHttp() throws IOException {
    start(Map.of("listeners", "PLAINTEXT://:1,SSL://:2"), LONG);
    assertThat(ask("GET /user", "", HOST)).endsWith("\"ANONYMOUS\"");
    access.config =
        access.config.withDynamic(
            Map.of("listener.name.ssl.ssl.client.auth", "required"), Map.of());
    assertThat(ask("GET /user", "", HOST)).contains("A client certificate is required");
  }

  @Test
  void tlsWithoutACertificateIsRefused() {
    assertThatThrownBy(() -> start(Map.of("http.tls", "true"), LONG))
        .hasMessage("http.tls needs a certificate; set ssl.keystore.location");
  }

  @Test
  void memoryThatDoesNotComeIsAnErrorThatNamesIt() {
    MemoryPool pool = new MemoryPool("tests", 100, Duration.ZERO);
    try (MemoryPool.Lease _ = pool.take(1000)) {
      assertThatThrownBy(() -> pool.take(1)).hasMessageContaining("100 bytes of memory for tests");
    }
    assertThat(pool.tryTake(100)).isPresent();
  }
}
