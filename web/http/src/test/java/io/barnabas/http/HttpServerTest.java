package io.barnabas.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Defects;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.security.tls.TlsSettings;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("slow")
class HttpServerTest {
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final String OK = "HTTP/1.1 200";

  /** A limit of 16 connections gives 14 per address and a reserve of 32. */
  private static final ServerLimits LIMITS = new ServerLimits(16, LONG, LONG, LONG);

  private final List<Socket> sockets = new ArrayList<>();
  private final Semaphore blocked = new Semaphore(0);
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private HttpServer server;

  private void start(ServerLimits limits, Site site) throws IOException {
    server =
        new HttpServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty());
    server.start(this::handle, site, limits, Set.of("/health"));
  }

  private void start() throws IOException {
    start(LIMITS, Site.DIRECT);
  }

  private void handle(Exchange exchange) throws IOException {
    switch (exchange.head().path()) {
      case "/echo" ->
          exchange.send(200, "text/plain", ByteBuffer.wrap(exchange.body().readAllBytes()));
      case "/block" -> {
        blocked.release();
        released.join();
        exchange.sendText(200, "" + exchange.body().transferTo(OutputStream.nullOutputStream()));
      }
      case "/stream" -> exchange.stream("text/plain", out -> out.write("all".getBytes(UTF_8)));
      case "/broken" ->
          exchange.stream(
              "text/plain",
              out -> {
                out.write("half".getBytes(UTF_8));
                out.flush();
                throw new IOException("half way");
              });
      case "/refuse" -> {
        var _ = exchange.body();
        exchange.send(413);
      }
      case "/defect" -> throw new IllegalStateException("a defect");
      default -> exchange.sendText(200, exchange.head().path() + exchange.head().query());
    }
  }

  @AfterEach
  void stop() throws IOException {
    released.complete(null);
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  private InetSocketAddress address() {
    return new InetSocketAddress(server.host(), URI.create(server.url()).getPort());
  }

  private Socket sendFrom(String from, String text) throws IOException {
    Socket socket = new Socket(server.host(), address().getPort(), InetAddress.ofLiteral(from), 0);
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    return send(socket, text);
  }

  private Socket send(String text) throws IOException {
    return sendFrom("127.0.0.1", text);
  }

  private static Socket send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return socket;
  }

  private static String request(String start, String... headers) {
    return start
        + " HTTP/1.1\r\n"
        + String.join("\r\n", headers)
        + (headers.length > 0 ? "\r\n" : "")
        + "Host: a\r\n\r\n";
  }

  private static String headers(Socket socket) throws IOException {
    StringBuilder text = new StringBuilder();
    for (InputStream in = socket.getInputStream(); text.indexOf("\r\n\r\n") < 0; ) {
      int next = in.read();
      assertThat(next).as("after '%s'", text).isNotNegative();
      text.append((char) next);
    }
    return text.toString();
  }

  private static String response(Socket socket) throws IOException {
    String headers = headers(socket);
    Matcher length = Pattern.compile("Content-Length: (\\d+)").matcher(headers);
    assertThat(length.find()).as(headers).isTrue();
    return headers
        + new String(socket.getInputStream().readNBytes(Integer.parseInt(length.group(1))), UTF_8);
  }

  private static String rest(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrder() throws IOException {
    start();
    String large = "x".repeat(40_000);
    Socket socket =
        send(
            request("GET /a?b=é+%26&c")
                + request("POST /echo", "Transfer-Encoding: chunked")
                + "1\r\na\r\n2\r\nbc\r\n0\r\n\r\n"
                + request("POST /unread", "Content-Length: 40000")
                + large
                + request("POST /echo", "Content-Length: 40000")
                + large
                + request("GET http://a/last"));
    socket.shutdownOutput();

    assertThat(response(socket)).endsWith("/a{b=[é &], c=[]}\n");
    assertThat(response(socket)).endsWith("\r\n\r\nabc");
    assertThat(response(socket)).endsWith("/unread{}\n");
    assertThat(response(socket)).endsWith("\r\n\r\n" + large);
    assertThat(rest(socket)).endsWith("/last{}\n");
  }

  @Test
  void pipelinedRequestsAreAnsweredOverTls() throws Exception {
    Instant now = Instant.now().minusSeconds(60);
    Identity own = Authority.create("CN=ca", now, LONG).issue("CN=a", List.of("a"), now, LONG);
    Map<String, String> settings =
        Map.of(
            "ssl.keystore.type", "PEM",
            "ssl.keystore.key", own.keyPem(),
            "ssl.keystore.certificate.chain", own.certificatePem());
    server =
        new HttpServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.of(
                new HttpServer.Tls(new TlsContext(() -> TlsSettings.from(settings::get)), false)));
    server.start(this::handle, Site.DIRECT, LIMITS, Set.of());
    SSLContext client = SSLContext.getInstance("TLS");
    client.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    Socket socket = client.getSocketFactory().createSocket(send(""), "a", 0, true);
    String large = "x".repeat(40_000);

    send(
        socket,
        request("GET /a")
            + request("POST /echo", "Content-Length: 40000")
            + large
            + request("GET /b")
            + request("GET /c", "Connection: close"));

    assertThat(response(socket)).endsWith("/a{}\n");
    assertThat(response(socket)).endsWith("\r\n\r\n" + large);
    assertThat(response(socket)).endsWith("/b{}\n");
    assertThat(rest(socket)).endsWith("/c{}\n");
  }

  @Test
  void headHasTheHeadersOfGetAndNoBody() throws IOException {
    start();
    Socket socket = send(request("HEAD /a") + request("HEAD /broken") + request("GET /b"));

    assertThat(headers(socket)).startsWith(OK).contains("Content-Length: 5");
    assertThat(headers(socket)).startsWith(OK).doesNotContain("Content-Length");
    assertThat(response(socket)).startsWith(OK).endsWith("/b{}\n");
  }

  @Test
  void aBodyIsAskedForOnlyIfItIsWanted() throws IOException {
    start();
    Socket wanted = send(request("POST /echo", "Content-Length: 1", "Expect: 100-continue"));
    assertThat(headers(wanted)).startsWith("HTTP/1.1 100");
    assertThat(response(send(wanted, "x"))).endsWith("\r\nx");

    assertThat(rest(send(request("POST /a", "Content-Length: 1", "Expect: 100-continue"))))
        .startsWith(OK)
        .contains("Connection: close");
  }

  @Test
  void theNextRequestIsNotTakenForABodyThatWasNeverAskedFor() throws IOException {
    start();
    Socket socket = send(request("POST /refuse", "Content-Length: 0", "Expect: 100-continue"));
    assertThat(response(socket)).doesNotContain("Connection: close");

    send(socket, request("POST /refuse", "Content-Length: 99", "Expect: 100-continue"));
    assertThat(response(socket)).startsWith("HTTP/1.1 413").contains("Connection: close");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /%zz HTTP/1.1",
        "GET /?a=% HTTP/1.1",
        "GET / HTTP/2.0",
        "nonsense",
        "GET / HTTP/1.1\r\nHost: a\r\nHost: b",
        "GET / HTTP/1.1\r\nA b: c",
        "POST /echo HTTP/1.1\r\nContent-Length: -1",
        "POST /echo HTTP/1.1\r\nContent-Length: 1\r\nContent-Length: 2",
        "POST /echo HTTP/1.1\r\nContent-Length: 1\r\nTransfer-Encoding: chunked",
        "POST /echo HTTP/1.1\r\nTransfer-Encoding: gzip, chunked",
        "POST /echo HTTP/1.0\r\nTransfer-Encoding: chunked"
      })
  void aMalformedRequestGets400AndNothingAfterItIsServed(String head) throws IOException {
    start();
    assertThat(rest(send(head + "\r\n\r\n0\r\n\r\n" + request("GET /next"))))
        .startsWith("HTTP/1.1 400")
        .doesNotContain(OK);
  }

  @Test
  void headersAreBounded() throws IOException {
    start();
    assertThat(rest(send(request("GET /", "A: b\r\n".repeat(200) + "A: b"))))
        .startsWith("HTTP/1.1 431");
    assertThat(rest(send(request("GET /", "A: " + "b".repeat(70_000))))).startsWith("HTTP/1.1 431");
    assertThat(rest(send(request("GET /" + "b".repeat(70_000))))).startsWith("HTTP/1.1 414");
  }

  @Test
  void onlySomeConnectionsMayHaveLargeHeaders() throws IOException {
    start();
    String large = request("GET /", "A: " + "b".repeat(60_000));
    for (int i = 0; i < 3; i++) {
      assertThat(response(send(large))).startsWith(OK);
    }
    assertThat(rest(send(large))).startsWith("HTTP/1.1 503");
  }

  @Test
  void aStreamThatFailsNeverLooksWhole() throws IOException {
    start();
    assertThat(rest(send("GET /stream HTTP/1.0\r\n\r\n"))).endsWith("\r\n\r\nall");
    assertThat(rest(send(request("GET /broken")))).endsWith("half\r\n");
    assertThatThrownBy(() -> rest(send("GET /broken HTTP/1.0\r\n\r\n")))
        .isInstanceOf(SocketException.class);
  }

  @Test
  void aDefectEndsOneRequest() throws IOException {
    start();
    assertThat(rest(send(request("GET /defect"))))
        .startsWith("HTTP/1.1 500")
        .doesNotContain("a defect");
    assertThat(Defects.drain())
        .singleElement()
        .hasToString("java.lang.IllegalStateException: a defect");
  }

  @Test
  void headersThatDoNotComeInTimeEndTheConnection() throws IOException {
    start(new ServerLimits(16, Duration.ofMillis(200), LONG, LONG), Site.DIRECT);
    assertThat(rest(send(""))).isEmpty();
    assertThat(rest(send("G"))).isEmpty();
    assertThat(rest(send("GET / HTTP/1.1\r\nHost: a\r\n"))).isEmpty();
  }

  @Test
  void anAddressBeyondItsShareIsServedWithoutKeepAliveAndLeavesRoomForOthers() throws IOException {
    start();
    for (int i = 0; i < 14; i++) {
      assertThat(response(send(request("GET /")))).startsWith(OK).doesNotContain("close");
    }
    assertThat(rest(send(request("GET /")))).startsWith(OK).contains("Connection: close");
    assertThat(response(sendFrom("127.0.0.2", request("GET /")))).doesNotContain("close");
    assertThat(response(send(sockets.getFirst(), request("GET /")))).startsWith(OK);
  }

  @Test
  void aTrustedProxyMayHaveAllConnections() throws IOException {
    start(LIMITS, Site.of("http", "", "127.0.0.1"));
    for (int i = 0; i < 16; i++) {
      assertThat(response(send(request("GET /")))).doesNotContain("close");
    }
    assertThat(response(send(request("GET /")))).contains("Connection: close");
  }

  @Test
  void aProbeGetsThroughWhenEverythingElseIsRefused() throws Exception {
    start();
    for (int i = 0; i < 14 + 8; i++) {
      send(request("GET /block"));
      blocked.acquire();
    }
    for (int i = 0; i < 220; i++) {
      send("G");
    }
    assertThat(rest(send(request("GET /")))).startsWith("HTTP/1.1 503").contains("Retry-After");
    assertThat(rest(send(request("GET /health")))).startsWith(OK);
  }

  @Test
  void abandonedRequestsCountUntilTheirHandlersReturn() throws Exception {
    start();
    for (int i = 0; i < 14 + 8; i++) {
      try (Socket socket = send(request("GET /block"))) {
        blocked.acquire();
        socket.setSoLinger(true, 0);
      }
    }
    assertThat(rest(send(request("GET /")))).startsWith("HTTP/1.1 503");
    released.complete(null);
    while (response(send(request("GET /"))).contains("Connection: close")) {
      sockets.removeLast().close();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1 << 30})
  void theSocketIsNotReadFasterThanTheHandlerReads(int bodyBytes) throws Exception {
    start();
    try (SocketChannel channel = SocketChannel.open(address())) {
      channel.write(UTF_8.encode(request("POST /block", "Content-Length: " + bodyBytes)));
      blocked.acquire();
      channel.configureBlocking(false);
      Socket other = send("");
      long sent = 0;
      for (int round = 0; round < 500; round++) {
        sent += channel.write(ByteBuffer.allocate(1 << 20));
        // A round trip on another connection ensures that the event loop has run.
        response(send(other, request("GET /")));
      }
      assertThat(sent).as("what the kernel buffers").isLessThan(32 << 20);
    }
  }
}
