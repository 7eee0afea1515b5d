package io.barnabas.console.outgoing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/**
 * Calls the configured servers only: no redirect is followed. Of several it keeps to the one that
 * responded last. A request that changes something goes to the next only if it was not sent. Any
 * thread.
 */
public final class HttpCaller implements AutoCloseable {
  private static final int SLICES = 10;
  private static final int SERVER_ERROR = 500;

  private final List<Url> servers;
  private final Duration deadline;
  private final HttpClient.Builder http;
  private final Resolver resolver;
  private final Map<String, HttpClient> byCertificate = new HashMap<>();
  private volatile int current;

  interface Resolver {
    InetAddress find(String host) throws UnknownHostException;
  }

  /**
   * @param deadline for the whole exchange with one server
   */
  public HttpCaller(List<Url> servers, HttpClient.Builder http, Duration deadline) {
    this(servers, http, deadline, InetAddress::getByName);
  }

  HttpCaller(List<Url> servers, HttpClient.Builder http, Duration deadline, Resolver resolver) {
    this.servers = servers;
    this.deadline = deadline;
    this.resolver = resolver;
    this.http =
        http.version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NEVER);
    if (servers.size() > 1) {
      // Before the deadline, so that a write may go on to the next server.
      http.connectTimeout(deadline.dividedBy(2));
    }
  }

  /**
   * Sends a request, with the credentials of the server that gets it.
   *
   * @param target what follows the server's own path
   * @throws CallException of the last server that was tried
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
        HttpResponse<T> response = send(servers.get(index), request.copy(), target, body);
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

  private <T> HttpResponse<T> send(
      Url server, HttpRequest.Builder request, String target, BodyHandler<T> body)
      throws IOException {
    request.uri(URI.create(server.origin(hostOf(server)) + server.path() + target));
    if (!server.authorization().isEmpty()) {
      request.setHeader("Authorization", server.authorization());
    }
    Future<HttpResponse<T>> response =
        clientFor(server.certificate()).sendAsync(request.build(), body);
    try {
      return await(response);
    } catch (ExecutionException e) {
      throw CallException.of(Objects.requireNonNullElse(e.getCause(), e));
    } catch (TimeoutException _) {
      throw CallException.timeout(deadline);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("was not waited for: the console is closing", e);
    } finally {
      response.cancel(true);
    }
  }

  /** The JDK's client refuses a name with an underscore, and is given its IP address. */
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

  private synchronized HttpClient clientFor(String certificate) throws IOException {
    HttpClient client = byCertificate.get(certificate);
    if (client == null) {
      client =
          http.sslContext(
                  certificate.isEmpty()
                      ? defaultTls()
                      : new TrustedCertificate(certificate).context())
              .build();
      byCertificate.put(certificate, client);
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

  /** In slices, so that a pause of this process does not count against the server. */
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
    byCertificate.values().forEach(HttpClient::shutdownNow);
  }
}
