package io.barnabas.console.web;

import io.barnabas.http.Exchange;
import io.barnabas.http.HttpServer;
import io.barnabas.http.RequestHead;
import io.barnabas.http.Router;
import io.barnabas.observability.guard.BrowserGuard;
import io.barnabas.observability.status.Permit;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Serves health checks and metrics scrapes. They never wait behind page requests, request bodies or
 * slow clients.
 */
final class ProbeHandler implements HttpServer.Handler {
  private static final String METRICS = "/metrics";
  static final Set<String> PATHS = Set.of("/health", "/ready", "/ready/in-sync", METRICS);

  /**
   * Limits concurrent scrape responses, each of which stays in memory until its client has read it.
   */
  private static final int MAX_SENDING = 4;

  private final Supplier<Routes> routes;
  private final BrowserGuard guard;
  private final HttpServer.Handler others;
  private final WorkLimit rendering = new WorkLimit("scrapes", 1);
  private final Queue<Exchange> sending = new ArrayDeque<>();

  ProbeHandler(Supplier<Routes> routes, BrowserGuard guard, HttpServer.Handler others) {
    this.routes = routes;
    this.guard = guard;
    this.others = others;
  }

  @Override
  public void handle(Exchange exchange) throws IOException {
    RequestHead head = exchange.head();
    String path = exchange.sender().site().withoutPrefix(head.path());
    // HAProxy's health checks use OPTIONS by default.
    Optional<Router.Match<Routes.Handler>> match =
        PATHS.contains(path) && (head.isRead() || head.method().equals("OPTIONS"))
            ? routes.get().find("GET", path)
            : Optional.empty();
    if (match.isEmpty()) {
      others.handle(exchange);
    } else if (path.equals(METRICS)) {
      scrape(exchange, match.get().handler());
    } else {
      // Health checks need no login, and accept any Host header.
      ConsoleResponseWriter.send(exchange, answer(exchange, match.get().handler()));
    }
  }

  private void scrape(Exchange exchange, Routes.Handler handler) throws IOException {
    Optional<String> refusal = exchange.head().refusalBy(guard);
    if (refusal.isPresent()) {
      exchange.sendText(403, refusal.get());
      return;
    }
    Answer page;
    try (WorkLimit.Lease _ = rendering.acquire()) {
      if (!exchange.isOpen()) {
        return;
      }
      page = answer(exchange, handler);
    } catch (BadRequestException busy) {
      page = Answer.refusal(503, String.valueOf(busy.getMessage()));
    }
    send(exchange, page);
  }

  /** Sends a scrape response. If too many are in progress, aborts the oldest. */
  private void send(Exchange exchange, Answer page) throws IOException {
    synchronized (sending) {
      sending.add(exchange);
      if (sending.size() > MAX_SENDING) {
        sending.remove().abort();
      }
    }
    try {
      ConsoleResponseWriter.send(exchange, page);
    } finally {
      synchronized (sending) {
        sending.remove(exchange);
      }
    }
  }

  private static Answer answer(Exchange exchange, Routes.Handler handler) throws IOException {
    Request request =
        new Request(
            PageHandler.visitorOf(exchange),
            "",
            Permit.NOTHING,
            Map.of(),
            PageHandler.queryOf(exchange),
            ByteBuffer.allocate(0));
    return PageHandler.orRefusal(exchange.head(), () -> handler.answer(request));
  }
}
