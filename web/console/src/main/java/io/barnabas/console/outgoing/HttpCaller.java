package io.barnabas.console.outgoing;

import io.barnabas.security.proxy.ForwardProxy;
import io.barnabas.security.proxy.Proxies;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Calls only the configured servers, and follows no redirects. It prefers the server that responded
 * last. A write fails over to the next server only if it was not sent. Thread-safe.
 */
public final class HttpCaller implements AutoCloseable {
  private static final int SLICES = 10;
  private static final int SERVER_ERROR = 500;

  /** A longer deadline is for the server's work, and gives no more time to connect. */
  private static final Duration LONG_DEADLINE = Duration.ofSeconds(30);

  private final List<Url> servers;
  private final Duration deadline;
  private final Proxies proxies;
  private final Resolver resolver;
  private final Map<Route, HttpClient> clients = new HashMap<>();

  private volatile int current;

  interface Resolver {
    InetAddress find(String host) throws UnknownHostException;
  }

  private record Route(String certificate, @Nullable ForwardProxy proxy) {}

  /**
   * @param deadline the time limit for the whole exchange with one server
   */
  public HttpCaller(List<Url> servers, Duration deadline) {
    this(servers, Proxies.ofProcess(), deadline, InetAddress::getByName);
  }

  HttpCaller(List<Url> servers, Proxies proxies, Duration deadline, Resolver resolver) {
    this.servers = servers;
    this.proxies = proxies;
    this.deadline = deadline;
    this.resolver = resolver;
  }

  /**
   * Sends a request, with the credentials of the server that receives it.
   *
   * @param target the path and query to append to the server's URL
   * @throws CallException with the failure of the last server that was tried
   */
  public <T> HttpResponse<T> send(HttpRequest.Builder request, String target, BodyHandler<T> body)
      throws IOException {
    boolean isRead =
        request.copy().uri(URI.create("http://localhost")).build().method().equals("GET");
    int first = current;
    for (int tried = 0; ; tried++) {
      int index = (first + tried) % servers.size();
      boolean isLast = tried == servers.size() - 1;
      try {
        HttpResponse<T> response = call(servers.get(index), request.copy(), target, body);
        if (isLast || !isRead || response.statusCode() < SERVER_ERROR) {
          current = index;
          return response;
        }
      } catch (CallException e) {
        if (isLast || !(isRead || e.stage() == CallException.Stage.NOT_SENT)) {
          throw e;
        }
      }
    }
  }

  private <T> HttpResponse<T> call(
      Url server, HttpRequest.Builder request, String target, BodyHandler<T> body)
      throws IOException {
    ForwardProxy proxy = proxies.find(server.scheme(), server.host(), server.port()).orElse(null);
    try {
      HttpResponse<T> response = send(server, proxy, request, target, body);
      if (proxy != null && isFromProxy(response)) {
        throw CallException.ofProxy(response.statusCode());
      }
      return response;
    } catch (CallException e) {
      throw proxy == null ? e : e.through(proxy);
    }
  }

  /** The servers' own errors are JSON, and a proxy can't respond inside a TLS tunnel. */
  private static boolean isFromProxy(HttpResponse<?> response) {
    return ForwardProxy.mayFailWith(response.statusCode())
        && response.sslSession().isEmpty()
        && !response.headers().firstValue("Content-Type").orElse("").contains("json");
  }

  private <T> HttpResponse<T> send(
      Url server,
      @Nullable ForwardProxy proxy,
      HttpRequest.Builder request,
      String target,
      BodyHandler<T> body)
      throws IOException {
    request.uri(URI.create(server.origin(hostOf(server)) + server.path() + target));
    if (!server.authorization().isEmpty()) {
      request.setHeader("Authorization", server.authorization());
    }
    if (proxy != null && proxy.hasLogin()) {
      request.setHeader("Proxy-Authorization", proxy.authorization());
    }
    Future<HttpResponse<T>> response =
        clientFor(new Route(server.certificate(), proxy)).sendAsync(request.build(), body);
    try {
      return await(response);
    } catch (ExecutionException e) {
      throw CallException.of(Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException _) {
      throw CallException.timeout(deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("did not respond before the console shut down", e);
    } finally {
      response.cancel(true);
    }
  }

  /**
   * Resolves a host name with an underscore to its IP address, because the JDK's client rejects
   * such names.
   */
  private String hostOf(Url server) throws CallException {
    if (server.hasStandardHost()) {
      return server.host();
    }
    try {
      String address = resolver.find(server.host()).getHostAddress();
      return address.contains(":") ? "[" + address + "]" : address;
    } catch (UnknownHostException e) {
      throw CallException.of(e);
    }
  }

  private synchronized HttpClient clientFor(Route route) throws IOException {
    HttpClient client = clients.get(route);
    if (client == null) {
      ForwardProxy proxy = route.proxy();
      HttpClient.Builder http = HttpClient.newBuilder();
      if (servers.size() > 1 || proxy != null || deadline.compareTo(LONG_DEADLINE) > 0) {
        // Connecting times out before the deadline, so that an unsent write is known to be unsent,
        // and can try the next server.
        http.connectTimeout(Collections.min(List.of(deadline, LONG_DEADLINE)).dividedBy(2));
      }
      client =
          http.version(HttpClient.Version.HTTP_1_1)
              .followRedirects(HttpClient.Redirect.NEVER)
              .proxy(
                  proxy == null ? HttpClient.Builder.NO_PROXY : ProxySelector.of(proxy.address()))
              .sslContext(
                  route.certificate().isEmpty()
                      ? defaultTls()
                      : new TrustedCertificate(route.certificate()).context())
              .build();
      clients.put(route, client);
    }
    return client;
  }

  private static SSLContext defaultTls() throws IOException {
    try {
      return SSLContext.getDefault();
    } catch (GeneralSecurityException e) {
      throw new IOException("was not called: the JVM's trust store or key store can't be read", e);
    }
  }

  /**
   * Waits in several slices, so that a pause of this process does not use up the server's deadline.
   */
  private <T> T await(Future<T> response)
      throws ExecutionException, InterruptedException, TimeoutException {
    for (int left = SLICES; ; left--) {
      try {
        return response.get(deadline.toMillis() / SLICES, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (left == 1) {
          throw e;
        }
      }
    }
  }

  @Override
  public synchronized void close() {
    clients.values().forEach(HttpClient::shutdownNow);
  }
}
