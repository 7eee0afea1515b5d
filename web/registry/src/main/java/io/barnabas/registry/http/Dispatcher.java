package io.barnabas.registry.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.barnabas.http.ClientGoneException;
import io.barnabas.http.EventWriter;
import io.barnabas.http.Exchange;
import io.barnabas.http.HttpServer;
import io.barnabas.http.JsonCodec;
import io.barnabas.http.RequestHead;
import io.barnabas.http.Router;
import io.barnabas.observability.guard.BrowserGuard;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/**
 * Passes a request through the browser guard, authentication and the limits to its route. Slow
 * senders can delay other large bodies, but never small ones.
 */
final class Dispatcher implements HttpServer.Handler {

  /**
   * Bodies up to this size are read without reserving memory, because the connection limit bounds
   * their total.
   */
  private static final int SMALL_BYTES = 16 << 10;

  private static final int BYTES_PER_REQUEST = 64 << 10;

  /**
   * The estimated memory per body byte, for the JSON tree and the objects that the route builds
   * from it.
   */
  private static final int BYTES_PER_BODY_BYTE = 16;

  /**
   * The estimated memory per uploaded byte, for the route's data and its copy in the producer's
   * batches.
   */
  private static final int BYTES_PER_UPLOAD_BYTE = 3;

  /** The accepted content types. An HTML form can't send any of them. */
  private static final Pattern JSON_TYPE =
      Pattern.compile("application/(json|octet-stream|.*\\+json)");

  private final BrowserGuard guard;
  private final Authenticator authenticator;
  private final Routes routes;
  private final String mediaType;
  private final HttpLimits limits;
  private final MemoryPool bodies;
  private final MemoryPool memory;
  private final Semaphore streams;
  private final HttpJson json;

  private interface Call {
    Response run() throws IOException;
  }

  Dispatcher(
      BrowserGuard guard,
      Authenticator authenticator,
      Routes routes,
      String mediaType,
      HttpLimits limits) {
    this.guard = guard;
    this.authenticator = authenticator;
    this.routes = routes;
    this.mediaType = mediaType;
    this.limits = limits;
    bodies = new MemoryPool("request bodies", limits.memoryBytes() / 4, limits.queueTime());
    memory = new MemoryPool("requests", limits.memoryBytes() * 3 / 8, limits.queueTime());
    streams = new Semaphore(limits.streams());
    json = new HttpJson(limits.jsonTokens());
  }

  @Override
  public void handle(Exchange exchange) throws IOException {
    try {
      serve(exchange);
    } catch (HttpError error) {
      refuse(exchange, error);
    } catch (RuntimeException | StackOverflowError defect) {
      refuse(exchange, internal(exchange, defect));
    }
  }

  private void serve(Exchange exchange) throws IOException {
    RequestHead head = exchange.head();
    Optional<String> refusal = head.refusalBy(guard);
    if (refusal.isPresent()) {
      throw new HttpError(403, "Forbidden: " + refusal.get());
    }
    Caller caller = authenticator.callerOf(exchange);
    Router.Match<Routes.Target> match = route(exchange);
    int maxBytes =
        match.handler() instanceof Routes.Streamed it ? it.maxBytes() : limits.bodyBytes();
    long length = head.bodyLength();
    InputStream body =
        new LimitedBody(
            length == 0 ? InputStream.nullInputStream() : exchange.body(), length, maxBytes);
    requireJson(head);
    byte[] start =
        length > SMALL_BYTES
            ? new byte[0]
            : body.readNBytes(length < 0 ? SMALL_BYTES + 1 : (int) length);
    boolean isSmall = length <= SMALL_BYTES && start.length <= SMALL_BYTES;
    long size = isSmall ? start.length : length < 0 ? maxBytes : length;
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(start), body);
    switch (match.handler()) {
      case Routes.Streamed(Routes.Upload upload, _) -> {
        Request request = requestOf(head, caller, match, MissingNode.getInstance(), size);
        MemoryPool.Lease lease =
            isSmall ? memoryFor(size) : bodies.take(BYTES_PER_UPLOAD_BYTE * size);
        respond(exchange, lease, () -> upload.handle(request, whole));
      }
      case Routes.Parsed(Routes.Handler handler) -> {
        try (MemoryPool.Lease _ = bodies.take(isSmall ? 0 : size)) {
          byte[] bytes = isSmall ? start : whole.readAllBytes();
          respond(
              exchange,
              memoryFor(bytes.length),
              () -> handler.handle(requestOf(head, caller, match, json.read(bytes), bytes.length)));
        }
      }
    }
  }

  /**
   * Tries the unmodified path first, because the public path prefix may equal the start of a route.
   */
  private Router.Match<Routes.Target> route(Exchange exchange) {
    String method = exchange.head().method();
    String sent = exchange.head().path();
    String path = exchange.sender().site().withoutPrefix(sent);
    Optional<Router.Match<Routes.Target>> match =
        routes.find(method, sent).or(() -> routes.find(method, path));
    if (match.isPresent()) {
      return match.get();
    }
    Set<String> allowed = routes.methodsOf(path);
    if (allowed.isEmpty()) {
      throw new HttpError(404, "HTTP 404 Not Found");
    }
    exchange.setHeader("Allow", String.join(", ", allowed));
    if (method.equals("OPTIONS")) {
      // HAProxy's health checks use OPTIONS by default.
      return new Router.Match<>(new Routes.Parsed(_ -> Response.json(Map.of())), Map.of());
    }
    throw new HttpError(405, "HTTP 405 Method Not Allowed");
  }

  /**
   * A missing Content-Type is allowed. A cross-site script can omit it too, but is still detected
   * by its Origin header.
   */
  private static void requireJson(RequestHead head) {
    String type = Request.mediaType(head.header("Content-Type"));
    if (head.bodyLength() != 0 && !type.isEmpty() && !JSON_TYPE.matcher(type).matches()) {
      throw new HttpError(
          415,
          "Unsupported Content-Type '"
              + type
              + "': the body must be JSON, with a JSON Content-Type");
    }
  }

  private MemoryPool.Lease memoryFor(long bodyBytes) {
    return memory.take(BYTES_PER_REQUEST + BYTES_PER_BODY_BYTE * bodyBytes);
  }

  private static Request requestOf(
      RequestHead head, Caller caller, Router.Match<?> match, JsonNode body, long bodyBytes) {
    return new Request(caller, match.names(), head.query(), head, body, (int) bodyBytes);
  }

  /** Releases the lease when the call returns, or after sending if the response holds memory. */
  private void respond(Exchange exchange, MemoryPool.Lease lease, Call call) throws IOException {
    try (lease) {
      Response response;
      try {
        response = call.run();
      } catch (ClientGoneException gone) {
        throw gone;
      } catch (IOException failure) {
        throw internal(exchange, failure);
      }
      if (!holdsMemory(response)) {
        lease.close();
      }
      send(exchange, response);
    }
  }

  private static boolean holdsMemory(Response response) {
    return switch (response) {
      case Response.Whole whole -> whole.body().remaining() > SMALL_BYTES;
      case Response.Chunked _ -> true;
      case Response.Events _, Response.Leased _ -> false;
    };
  }

  private void send(Exchange exchange, Response response) throws IOException {
    switch (response) {
      case Response.Whole(int status, ByteBuffer body) -> exchange.send(status, mediaType, body);
      case Response.Leased(ByteBuffer body, MemoryPool.Lease lease) -> {
        try (lease) {
          exchange.send(200, mediaType, body);
        }
      }
      case Response.Chunked(int status, Response.JsonWriting writing) ->
          exchange.sendChunked(
              status,
              mediaType,
              out -> {
                try (JsonGenerator generator = JsonCodec.generator(out)) {
                  writing.writeTo(generator);
                }
              });
      case Response.Events(Response.Source source) -> {
        if (!streams.tryAcquire()) {
          throw new HttpError(503, "The limit of " + limits.streams() + " open streams is reached");
        }
        try {
          exchange.stream(EventWriter.MEDIA_TYPE, source::writeTo);
        } finally {
          streams.release();
        }
      }
    }
  }

  private static HttpError internal(Exchange exchange, Throwable failure) {
    Exchange.logFailure(exchange.head(), failure);
    return new HttpError(500, "Internal error; the broker's log has the cause");
  }

  private void refuse(Exchange exchange, HttpError error) throws IOException {
    if (exchange.hasBegun()) {
      throw new IOException("The response has begun", error);
    }
    if (error.status() == 401) {
      exchange.setHeader("WWW-Authenticate", "Basic realm=\"Barnabas\", charset=\"UTF-8\"");
    }
    if (error.retryAfterSeconds() > 0) {
      exchange.setHeader("Retry-After", Integer.toString(error.retryAfterSeconds()));
    }
    send(exchange, Response.json(error.status(), Response.bodyOf(error)));
  }
}
