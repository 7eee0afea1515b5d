package io.barnabas.console.web;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.barnabas.client.ClientException;
import io.barnabas.http.ClientGoneException;
import io.barnabas.http.Exchange;
import io.barnabas.http.HttpServer;
import io.barnabas.http.RequestHead;
import io.barnabas.http.Router;
import io.barnabas.observability.guard.BrowserGuard;
import io.barnabas.observability.status.Permit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes a request through the browser guard, the login check and the limits to its route. A path
 * that is neither a route nor a static file gets the app's HTML page, which routes it in the
 * browser.
 */
final class PageHandler implements HttpServer.Handler {
  private static final int MAX_FORM_BYTES = 4 << 10;

  private final Routes first;
  private final Supplier<Routes> maker;
  private final Entrance entrance;
  private final BrowserGuard guard;
  private @Nullable Routes others;

  interface Work {
    Answer answer() throws IOException;
  }

  PageHandler(Routes first, Supplier<Routes> others, Entrance entrance, BrowserGuard guard) {
    this.first = first;
    this.maker = others;
    this.entrance = entrance;
    this.guard = guard;
  }

  private synchronized Routes others() {
    if (others == null) {
      others = maker.get();
    }
    return others;
  }

  @Override
  public void handle(Exchange exchange) throws IOException {
    RequestHead head = exchange.head();
    String path = exchange.sender().site().withoutPrefix(head.path());
    if (head.method().equals("POST") && path.equals("/sso/callback")) {
      redirectSignOnForm(exchange);
      return;
    }
    Visitor visitor = visitorOf(exchange);
    boolean isFirst = first.find(head.method(), path).isPresent();
    String user = isFirst || !path.startsWith("/api/") ? "" : entrance.nameOf(visitor);
    // Static files skip the guard: they are the same for all users, and browsers request scripts
    // with an Origin but without our header.
    boolean isFile = head.isRead() && Assets.find(path) != null;
    Optional<String> refusal = isFile ? Optional.empty() : head.refusalBy(guard);
    if (user == null) {
      exchange.sendText(401, whyLogIn(exchange));
    } else if (refusal.isPresent()) {
      exchange.sendText(403, refusal.get());
    } else {
      sendInTurn(
          exchange,
          user,
          () ->
              answer(exchange, path, isFirst ? first : others(), visitor, user)
                  .onlyWhile(
                      () -> user.isEmpty() || user.equals(entrance.nameOf(visitor)),
                      "the session has ended; log in again"));
    }
  }

  /**
   * Turns an identity provider's form_post into the redirect that other providers send. It changes
   * nothing, so it may come from another site.
   */
  private static void redirectSignOnForm(Exchange exchange) throws IOException {
    String form = new String(exchange.body().readNBytes(MAX_FORM_BYTES + 1), US_ASCII);
    if (form.length() > MAX_FORM_BYTES || !form.matches("[\\w%&=+*.~-]+")) {
      exchange.sendText(400, "this is not an identity provider's response");
    } else {
      exchange.setHeader("Location", "callback?" + form);
      exchange.send(303);
    }
  }

  private static String whyLogIn(Exchange exchange) {
    return exchange.sender().showsProxy()
        ? "log in first: a request through a proxy, or in HTTP/1.0, always needs a login."
            + " If there is no password yet, run bin/barnabas password on the broker's machine"
        : "log in first";
  }

  /**
   * A buffered response is sent while the request's lease is held, because it occupies memory. A
   * stream takes a separate lease instead.
   */
  private static void sendInTurn(Exchange exchange, String user, Work work) throws IOException {
    try {
      Answer answer;
      try (WorkLimit.Lease _ = RequestLimits.admit(exchange.head(), user)) {
        if (exchange.head().isRead() && !exchange.isOpen()) {
          return;
        }
        answer = orRefusal(exchange.head(), work);
        if (!(answer instanceof Answer.Events || answer instanceof Answer.Export)) {
          ConsoleResponseWriter.send(exchange, answer);
          return;
        }
      }
      try (WorkLimit.Lease _ = ConsoleBudget.STREAMS.acquire()) {
        ConsoleResponseWriter.send(exchange, answer);
      }
    } catch (BadRequestException busy) {
      if (exchange.hasBegun()) {
        throw new IOException("The response has begun", busy);
      }
      exchange.sendText(503, String.valueOf(busy.getMessage()));
    }
  }

  static Visitor visitorOf(Exchange exchange) {
    return new Visitor(
        exchange.sender().address().getHostAddress(),
        exchange.sender().isLocal(),
        SessionCookie.in(exchange),
        exchange.head().header("Authorization"),
        exchange.sender().isRelayed());
  }

  /** Converts a route's exceptions into error responses. */
  static Answer orRefusal(RequestHead head, Work work) throws ClientGoneException {
    try {
      return work.answer();
    } catch (ClientGoneException gone) {
      throw gone;
    } catch (BadRequestException e) {
      return Answer.refusal(400, String.valueOf(e.getMessage()));
    } catch (ClientException e) {
      return Answer.refusal(422, String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException failure) {
      Exchange.logFailure(head, failure);
      return Answer.refusal(500, "internal error; the broker's log has the details: " + failure);
    }
  }

  private Answer answer(Exchange exchange, String path, Routes routes, Visitor visitor, String user)
      throws IOException {
    Optional<Router.Match<Routes.Handler>> match = routes.find(exchange.head().method(), path);
    if (match.isEmpty()) {
      return withoutRoute(exchange, path, routes);
    }
    Map<String, String> query = queryOf(exchange);
    Permit permit = entrance.permitOf(visitor);
    boolean isUpload = RequestLimits.isImport(exchange.head());
    ByteBuffer body =
        ByteBuffer.wrap(isUpload ? new byte[0] : RequestLimits.bodyOf(exchange, user));
    Upload upload = isUpload ? new Upload(exchange.upload(), exchange::isAwaited) : Upload.NONE;
    return match
        .get()
        .handler()
        .answer(new Request(visitor, user, permit, match.get().names(), query, body, upload));
  }

  private static Answer withoutRoute(Exchange exchange, String path, Routes routes)
      throws IOException {
    Answer file = path.equals("/index.html") ? null : Assets.find(path);
    if (file != null) {
      return file;
    }
    return exchange.head().isRead() && !path.startsWith("/api/") && !Assets.isForScripts(path)
        ? Assets.page(exchange.sender().site().prefix(), path)
        : Answer.refusal(404, "there is nothing at " + path + otherMethods(routes, path));
  }

  private static String otherMethods(Routes routes, String path) {
    List<String> methods =
        Stream.of("GET", "POST", "PUT", "DELETE")
            .filter(it -> routes.find(it, path).isPresent())
            .toList();
    return methods.isEmpty() ? "" : " for this HTTP method; use " + String.join(" or ", methods);
  }

  static Map<String, String> queryOf(Exchange exchange) {
    Map<String, String> query = new HashMap<>();
    exchange.head().query().forEach((name, values) -> query.put(name, values.getLast()));
    return query;
  }
}
