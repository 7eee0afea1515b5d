package io.barnabas.observability.web;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Creates the JDK's built-in HTTP servers.
 *
 * @deprecated Barnabas no longer uses them
 */
@Deprecated
public final class JdkServers {
  private static final String MAX_CONNECTIONS = "jdk.httpserver.maxConnections";
  private static final int BACKLOG = 100;

  private JdkServers() {}

  /**
   * Must be called before creating any server. The JDK reads these properties once, when the first
   * server is created, and applies the limits to each server separately.
   */
  public static void configure(ResourceBudget budget) {
    // A request may need a client of its own, with a selector and sockets.
    long connections = Math.min(budget.descriptors() / 32, budget.of(Share.CONSOLE) / (128 << 10));
    Map.of(
            MAX_CONNECTIONS,
            Math.clamp(connections, 16, 512),
            "sun.net.httpserver.maxReqHeaderSize",
            64 << 10,
            "sun.net.httpserver.maxReqTime",
            300,
            // Without nodelay, a body sent after its headers waits for a delayed ACK.
            "sun.net.httpserver.nodelay",
            true)
        .forEach((name, value) -> System.getProperties().putIfAbsent(name, value.toString()));
  }

  /** Returns the connection limit per server. Valid after {@link #configure}. */
  public static int maxConnections() {
    int set = Integer.getInteger(MAX_CONNECTIONS, 0);
    return set > 0 ? set : Integer.MAX_VALUE;
  }

  public static HttpServer plain(InetSocketAddress address) throws IOException {
    return HttpServer.create(address, BACKLOG);
  }

  /**
   * Creates an HTTPS server.
   *
   * @param parameters called for each new connection
   */
  public static HttpServer encrypted(
      InetSocketAddress address, SSLContext context, Supplier<SSLParameters> parameters)
      throws IOException {
    HttpsServer server = HttpsServer.create(address, BACKLOG);
    server.setHttpsConfigurator(
        new HttpsConfigurator(context) {
          @Override
          public void configure(HttpsParameters connection) {
            connection.setSSLParameters(parameters.get());
          }
        });
    return server;
  }

  /** A server's address, as a person would type it. */
  public static String url(HttpServer server) {
    InetSocketAddress address = server.getAddress();
    InetAddress host = address.getAddress();
    boolean local = host.isAnyLocalAddress() || host.isLoopbackAddress();
    return "%s://%s:%s"
        .formatted(
            server instanceof HttpsServer ? "https" : "http",
            local ? "localhost" : address.getHostString(),
            address.getPort());
  }

  /**
   * Returns -1 for a chunked body. The server has already rejected a non-numeric Content-Length.
   */
  public static long bodyLength(HttpExchange exchange) {
    Headers headers = exchange.getRequestHeaders();
    return headers.containsKey("Transfer-Encoding")
        ? -1
        : Long.parseLong(Objects.requireNonNullElse(headers.getFirst("Content-Length"), "0"));
  }
}
