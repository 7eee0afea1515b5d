package io.barnabas.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Helpers for test servers: free ports, child processes and HTTP responses. */
final class Loopback {
  private static final AtomicLong NEXT = new AtomicLong(ProcessHandle.current().pid() * 97);

  private Loopback() {}

  /** Finds a free port below the ephemeral port range. */
  static InetSocketAddress freeAddress() {
    while (true) {
      int port = (int) (10_000 + NEXT.getAndIncrement() % 20_000);
      try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return (InetSocketAddress) socket.getLocalSocketAddress();
      } catch (IOException _) {
        // The port is in use.
      }
    }
  }

  /** Runs a shell command to its end. Skips the test where its program is not installed. */
  static void run(String command) throws IOException {
    Process process = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assumeTrue(process.onExit().join().exitValue() != 127, output.strip());
    assertThat(process.exitValue()).as(output).isZero();
  }

  /**
   * Starts a server without inheriting the environment, and waits until the URL responds. Closing
   * the result kills the server.
   */
  static AutoCloseable serve(
      String url, Path home, Map<String, String> environment, List<String> command)
      throws IOException {
    Path output = home.resolve("output");
    var builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().clear();
    builder.environment().put("HOME", home.toString());
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      awaitTrue(() -> !process.isAlive() || answers(url));
      assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
    } catch (AssertionError e) {
      process.destroyForcibly();
      throw e;
    }
    return () -> process.destroyForcibly().waitFor();
  }

  private static boolean answers(String url) {
    try {
      var connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
      connection.setReadTimeout(10_000);
      return connection.getResponseCode() < 500;
    } catch (IOException e) {
      return false;
    }
  }

  static void awaitTrue(Supplier<Boolean> condition) {
    for (int tries = 0; !condition.get(); tries++) {
      assertThat(tries).as("tries until the condition holds").isLessThan(1200);
      LockSupport.parkNanos(50_000_000);
    }
  }

  static Map<String, String> query(HttpExchange exchange) {
    Map<String, String> query = new HashMap<>();
    for (String pair :
        Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&", -1)) {
      String[] parts = pair.split("=", 2);
      query.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], UTF_8));
    }
    return query;
  }

  static void refuse(HttpExchange exchange, int status, String code) throws IOException {
    answer(exchange, status, "<Error><Code>" + code + "</Code></Error>");
  }

  static void answer(HttpExchange exchange, int status, String body) throws IOException {
    answer(exchange, status, body.getBytes(UTF_8));
  }

  static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      if (body.length > 0) {
        exchange.getResponseBody().write(body);
      }
    }
  }
}
