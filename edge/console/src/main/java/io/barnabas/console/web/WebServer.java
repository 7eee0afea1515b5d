package io.barnabas.console.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsExchange;
import io.barnabas.client.ClientException;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.network.ProcessResources;
import io.barnabas.network.tls.TlsContext;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers HTTP requests, each on a virtual thread of its own; none of them is a shard's. A path
 * that no route knows and that is no file gets the pages' document, which knows what to show.
 */
public final class WebServer implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(WebServer.class);
  private static final int NO_BODY = -1;
  private static final int NOT_SENT = -1;

  /** How many are tried beside the one that was wished for. */
  private static final int MORE_PORTS = 20;

  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(20);

  private final HttpServer server;
  private final ExecutorService threads;
  private final SiteGuard guard;

  private WebServer(HttpServer server, SiteGuard guard) {
    this.server = server;
    this.guard = guard;
    this.threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("web-", 0).factory());
  }

  /**
   * Takes the address.
   *
   * @throws IOException if it can't be had
   */
  public static WebServer open(Endpoint config) throws IOException {
    JdkServers.configure(ProcessResources.budget(1));
    InetAddress host = InetAddress.getByName(config.host());
    SiteGuard guard = new SiteGuard(host);
    for (int port = config.port(); ; port++) {
      try {
        return new WebServer(create(new InetSocketAddress(host, port), config.tls()), guard);
      } catch (BindException taken) {
        if (!config.anyPort() || port >= config.port() + MORE_PORTS) {
          throw taken;
        }
      }
    }
  }

  /**
   * For programs that were compiled against this signature.
   *
   * @deprecated use {@link #open(Endpoint)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // its annotation is not on the class path
  public static WebServer open(ConsoleConfig config) throws IOException {
    return open((Endpoint) config);
  }

  private static HttpServer create(InetSocketAddress address, Optional<TlsContext> tls)
      throws IOException {
    return tls.isEmpty()
        ? JdkServers.plain(address)
        : JdkServers.encrypted(
            address, tls.get().forJdkServer(), tls.get()::parametersForJdkServer);
  }

  /**
   * Begins to answer.
   *
   * @param first asked before all others, and by everybody
   * @param others made when something is asked that the first routes do not know
   * @param entrance says who may ask the others
   */
  public void start(Routes first, Supplier<Routes> others, Entrance entrance) {
    Later<Routes> later = new Later<>(others);
    server.setExecutor(threads);
    server.createContext("/", exchange -> handle(exchange, first, later, entrance));
    server.start();
  }

  private void handle(HttpExchange exchange, Routes first, Later<Routes> later, Entrance entrance)
      throws IOException {
    String path = exchange.getRequestURI().getRawPath();
    Visitor visitor = visitorOf(exchange);
    boolean isFirst = first.find(exchange.getRequestMethod(), path) != null;
    String user = isFirst || !path.startsWith("/api/") ? "" : entrance.nameOf(visitor);
    sendInTurn(
        exchange,
        user,
        () ->
            user == null
                ? Answer.refusal(401, whyLogIn(exchange))
                : answer(
                        exchange,
                        isFirst ? first : later.get(),
                        visitor,
                        user,
                        entrance.permitOf(visitor))
                    .onlyWhile(
                        () -> user.isEmpty() || user.equals(entrance.nameOf(visitor)),
                        "the session has ended; log in again"));
    // Not after a failure: the server then drops the connection, so that no partial export looks
    // whole.
    exchange.close();
  }

  private static String whyLogIn(HttpExchange exchange) {
    return SiteGuard.showsProxy(exchange.getProtocol(), exchange.getRequestHeaders())
        ? "log in first: a request through a proxy, or in HTTP/1.0, always needs a login."
            + " If there is no password yet, run bin/barnabas password on the broker's machine"
        : "log in first";
  }

  /** A whole response is sent within its turn, as it holds memory; a stream takes another. */
  private static void sendInTurn(
      HttpExchange exchange, @Nullable String user, Supplier<Answer> work) throws IOException {
    exchange.setStreams(null, new TimedOutputStream(exchange.getResponseBody(), WRITE_TIMEOUT));
    try {
      Answer answer;
      try (WorkLimit.Lease _ = RequestLimits.admit(exchange, user)) {
        answer = work.get();
        if (!(answer instanceof Answer.Events || answer instanceof Answer.Export)) {
          send(exchange, answer);
          return;
        }
      }
      try (WorkLimit.Lease _ = ConsoleBudget.STREAMS.acquire()) {
        send(exchange, answer);
      }
    } catch (BadRequestException busy) {
      if (exchange.getResponseCode() != NOT_SENT) {
        throw busy;
      }
      send(exchange, Answer.refusal(503, String.valueOf(busy.getMessage())));
    }
  }

  private static Visitor visitorOf(HttpExchange exchange) {
    InetAddress address = exchange.getRemoteAddress().getAddress();
    Headers headers = exchange.getRequestHeaders();
    return new Visitor(
        address.getHostAddress(),
        SiteGuard.isFromHere(
            address, exchange.getLocalAddress().getAddress(), exchange.getProtocol(), headers),
        SessionCookie.in(headers),
        Objects.requireNonNullElse(headers.getFirst("Authorization"), ""));
  }

  /** Makes something when it is needed, once. */
  private static final class Later<T> {
    private final Supplier<T> maker;
    private @Nullable T made;

    Later(Supplier<T> maker) {
      this.maker = maker;
    }

    synchronized T get() {
      T known = made;
      if (known == null) {
        known = maker.get();
        made = known;
      }
      return known;
    }
  }

  private Answer answer(
      HttpExchange exchange, Routes routes, Visitor visitor, String user, Permit permit) {
    String method = exchange.getRequestMethod();
    String refusal = guard.refusal(method, exchange.getRequestHeaders());
    if (refusal != null) {
      return Answer.refusal(403, refusal);
    }
    String path = exchange.getRequestURI().getRawPath();
    try {
      Routes.Match match = routes.find(method, path);
      return match == null
          ? withoutRoute(method, path)
          : match.handler().answer(requestOf(exchange, match, visitor, user, permit));
    } catch (BadRequestException e) {
      return Answer.refusal(400, String.valueOf(e.getMessage()));
    } catch (ClientException e) {
      return Answer.refusal(422, String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException defect) {
      log.warn("{} {} failed", method, path, defect);
      return Answer.refusal(500, "this failed, and the broker's log says more: " + defect);
    }
  }

  private static Answer withoutRoute(String method, String path) throws IOException {
    Answer file = Assets.find(path);
    if (file != null) {
      return file;
    }
    return method.equals("GET") && !path.startsWith("/api/") && !Assets.isForScripts(path)
        ? Assets.page()
        : Answer.refusal(404, "there is nothing at " + path);
  }

  private static Request requestOf(
      HttpExchange exchange, Routes.Match match, Visitor visitor, String user, Permit permit)
      throws IOException {
    byte[] body = RequestLimits.bodyOf(exchange, user);
    return new Request(
        visitor,
        user,
        permit,
        match.names(),
        Request.parseQuery(Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")),
        ByteBuffer.wrap(body));
  }

  private static void send(HttpExchange exchange, Answer answer) throws IOException {
    Headers headers = exchange.getResponseHeaders();
    SiteGuard.protect(headers);
    switch (answer) {
      case Answer.Content(int status, String type, ByteBuffer body) -> {
        headers.set("Content-Type", type);
        send(exchange, status, body);
      }
      case Answer.Download(String name, ByteBuffer body) -> {
        headers.set("Content-Type", "application/octet-stream");
        headers.set("Content-Disposition", attachment(name));
        send(exchange, Answer.OK, body);
      }
      case Answer.Export(String name, Answer.Writing writing) -> {
        headers.set(
            "Content-Type",
            name.endsWith(".csv") ? "text/csv; charset=utf-8" : "application/x-ndjson");
        headers.set("Content-Disposition", attachment(name));
        exchange.sendResponseHeaders(Answer.OK, 0);
        OutputStream out = new BufferedOutputStream(exchange.getResponseBody(), 1 << 16);
        writing.writeTo(out);
        out.flush();
      }
      case Answer.Redirect(String path) -> {
        headers.set("Location", path);
        exchange.sendResponseHeaders(302, NO_BODY);
      }
      case Answer.Session(String token) -> {
        SessionCookie.set(
            exchange.getRequestHeaders(), headers, token, exchange instanceof HttpsExchange);
        exchange.sendResponseHeaders(204, NO_BODY);
      }
      case Answer.Events(Answer.Source source) -> {
        headers.set("Content-Type", "text/event-stream");
        exchange.sendResponseHeaders(Answer.OK, 0);
        tell(source, exchange.getResponseBody());
      }
    }
  }

  /** The name comes from the visitor, and must not end the quotes or the header. */
  private static String attachment(String name) {
    return "attachment; filename=\"" + name.replaceAll("[^\\w.-]", "_") + "\"";
  }

  private static void send(HttpExchange exchange, int status, ByteBuffer body) throws IOException {
    exchange.sendResponseHeaders(status, body.hasRemaining() ? body.remaining() : NO_BODY);
    Channels.newChannel(exchange.getResponseBody()).write(body);
  }

  /** What goes wrong on the way is told as the last event: the status has been sent already. */
  private static void tell(Answer.Source source, OutputStream out) throws IOException {
    EventStream events = new EventStream(out);
    try {
      source.tell(events);
    } catch (ClientException | BadRequestException e) {
      events.tell("failed", String.valueOf(e.getMessage()));
    } catch (RuntimeException defect) {
      log.warn("A stream of events failed", defect);
      events.tell("failed", defect.toString());
    }
  }

  /** The address of the first page, as a person would type it. */
  public String url() {
    return JdkServers.url(server);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
