package io.barnabas.console.registry;

import io.barnabas.console.audit.UnconfirmedChangeException;
import io.barnabas.console.outgoing.CallException;
import io.barnabas.console.outgoing.HttpCaller;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/** Calls a registry at the configured address only, and follows no redirects. Thread-safe. */
final class RegistryConnection implements AutoCloseable {
  private static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

  /** After a timeout, calls fail immediately for this long. */
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final RegistrySource.Outside address;
  private final HttpCaller caller;
  private final Duration deadline;
  private final InstantSource clock;
  private volatile Instant pausedUntil = Instant.MIN;

  RegistryConnection(RegistrySource.Outside address, Duration deadline, InstantSource clock) {
    this.address = address;
    this.deadline = deadline;
    this.clock = clock;
    this.caller = new HttpCaller(address.servers(), deadline);
  }

  /**
   * @param body null for a GET
   * @throws IOException if no complete response arrives by the deadline
   */
  HttpResponse<byte[]> call(String path, byte @Nullable [] body, int maxBytes) throws IOException {
    return call(body == null ? "GET" : "POST", path, body, maxBytes);
  }

  HttpResponse<byte[]> call(String method, String path, byte @Nullable [] body, int maxBytes)
      throws IOException {
    if (clock.instant().isBefore(pausedUntil)) {
      throw failure(CallException.timeout(deadline).getMessage());
    }
    try {
      return caller.send(
          request(method, body),
          path,
          HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), maxBytes));
    } catch (IOException e) {
      if (e instanceof CallException call && call.stage() == CallException.Stage.TIMED_OUT) {
        pausedUntil = clock.instant().plus(PAUSE);
      }
      boolean isUnsent =
          e instanceof CallException it && it.stage() == CallException.Stage.NOT_SENT;
      boolean isChange = !method.equals("GET") && !path.startsWith("/compatibility");
      IOException failure = failure(e.getMessage());
      if (isChange && !isUnsent) {
        throw new UnconfirmedChangeException(String.valueOf(failure.getMessage()));
      }
      throw failure;
    }
  }

  private HttpRequest.Builder request(String method, byte @Nullable [] body) {
    HttpRequest.Builder request = HttpRequest.newBuilder().header("Accept", MEDIA_TYPE);
    if (body != null) {
      request
          .header("Content-Type", MEDIA_TYPE)
          .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    } else if (method.equals("DELETE")) {
      request.DELETE();
    }
    return request;
  }

  IOException failure(@Nullable String what) {
    return new IOException("the schema registry at " + address + " " + what);
  }

  @Override
  public void close() {
    caller.close();
  }
}
