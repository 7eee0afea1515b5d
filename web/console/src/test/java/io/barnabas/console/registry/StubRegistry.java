package io.barnabas.console.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A registry on loopback with scripted responses. It also serves as its clients' clock. */
final class StubRegistry implements InstantSource, AutoCloseable {
  final List<String> asked = new CopyOnWriteArrayList<>();
  private final Map<String, HttpHandler> handlers = new ConcurrentHashMap<>();
  private final List<RegistryConnection> connections = new ArrayList<>();
  private final HttpServer server;
  private volatile Instant now = Instant.EPOCH;

  StubRegistry() throws IOException {
    this(HttpServer.create());
  }

  StubRegistry(HttpServer server) throws IOException {
    this.server = server;
    server.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          asked.add(exchange.getRequestURI().toString());
          handlers
              .getOrDefault(
                  exchange.getRequestURI().getRawPath(),
                  it -> respond(it, 404, "{'error_code':40403}"))
              .handle(exchange);
        });
    server.start();
  }

  /** Replaces single quotes in {@code body} with double quotes. */
  static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.replace('\'', '"').getBytes(UTF_8));
    }
  }

  void on(String path, HttpHandler handler) {
    handlers.put(path, handler);
  }

  void on(String path, int status, String body) {
    on(path, exchange -> respond(exchange, status, body));
  }

  RegistryClient client() {
    return client("http", "", Duration.ofMinutes(1));
  }

  RegistryClient client(String scheme, String options, Duration deadline) {
    String url = scheme + "://ann:s3%2Fcret@127.0.0.1:" + server.getAddress().getPort() + options;
    connections.add(new RegistryConnection(RegistrySource.Outside.parse(url), deadline, this));
    return new RegistryClient(connections.getLast());
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public void close() {
    connections.forEach(RegistryConnection::close);
    server.stop(0);
  }
}
