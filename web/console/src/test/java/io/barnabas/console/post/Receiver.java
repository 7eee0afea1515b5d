package io.barnabas.console.post;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.console.web.Json;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A webhook on loopback that first returns the queued error responses, and then accepts messages.
 */
public final class Receiver implements AutoCloseable {
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();
  private final BlockingQueue<Message> accepted = new LinkedBlockingQueue<>();

  private volatile String forbidden = "\0";

  private record Refusal(int status, String body) {}

  public record Message(String query, JsonNode body) {
    public String text() {
      return body.has("msgtype") ? body.at("/text/content").asText() : body.path("text").asText();
    }
  }

  public Receiver() throws IOException {
    server.createContext("/", this::receive);
    server.start();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode body =
          Objects.requireNonNull(Json.document(exchange.getRequestBody().readAllBytes()));
      Refusal refusal =
          body.toString().contains(forbidden)
              ? new Refusal(200, "{\"errcode\":40058}")
              : refusals.poll();
      Refusal response = refusal == null ? new Refusal(200, "{\"errcode\":0}") : refusal;
      byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Retry-After", "7");
      exchange.sendResponseHeaders(response.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
      if (refusal == null) {
        accepted.add(new Message(String.valueOf(exchange.getRequestURI().getRawQuery()), body));
      }
    }
  }

  public void refuseOnce(int status, String body) {
    refusals.add(new Refusal(status, body));
  }

  void refuseAllWith(String text) {
    forbidden = text;
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/hook";
  }

  /** Waits for the next message that is accepted. */
  public Message next() throws InterruptedException {
    return Objects.requireNonNull(accepted.poll(40, TimeUnit.SECONDS), "nothing was posted");
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
