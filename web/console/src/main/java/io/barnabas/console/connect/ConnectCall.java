package io.barnabas.console.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.ClientException;
import io.barnabas.console.audit.UnconfirmedChangeException;
import io.barnabas.console.outgoing.CallException;
import io.barnabas.console.outgoing.HttpCaller;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.Secrets;
import io.barnabas.observability.status.ConsoleMemory;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One request to Connect's REST API, and the translation of its failures. */
final class ConnectCall {
  private static final int INVALID = 400;
  private static final int FAILED = 500;

  /** Workers respond with 500 to these mistakes in the input, before they change anything. */
  private static final Pattern REFUSED =
      Pattern.compile("Failed to find any class|More than one connector matches");

  private final ConnectAddress address;
  private final Duration deadline;
  private final String method;
  private final String path;
  private byte @Nullable [] body;
  private @Nullable Secrets secrets;
  private String oldestRelease = "";

  ConnectCall(ConnectAddress address, Duration deadline, String method, String path) {
    this.address = address;
    this.deadline = deadline;
    this.method = method;
    this.path = path;
  }

  ConnectCall with(Object document) {
    body = Json.bytes(document);
    return this;
  }

  /** A worker's error message may quote the config, so it is shown only if that can be redacted. */
  ConnectCall explainedWithout(Secrets hidden) {
    secrets = hidden;
    return this;
  }

  /** Names the first release of Connect that supports the request. */
  ConnectCall since(String release) {
    oldestRelease = release;
    return this;
  }

  /** Sends a request that changes nothing. */
  JsonNode read() {
    JsonNode document = Json.boundedDocument(send(false));
    if (document == null) {
      throw new ClientException(address + " does not respond as Kafka Connect does");
    }
    return document;
  }

  /**
   * Returns the worker's message, or an empty string.
   *
   * @throws UnconfirmedChangeException if the change may have been applied, or may still be
   */
  String change() {
    return messageIn(send(true));
  }

  private byte[] send(boolean isChange) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .header("Content-Type", "application/json")
            .method(
                method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    HttpResponse<byte[]> response;
    try (HttpCaller caller = new HttpCaller(address.servers(), deadline)) {
      response =
          caller.send(
              request,
              path,
              HttpResponse.BodyHandlers.limiting(
                  HttpResponse.BodyHandlers.ofByteArray(), ConsoleMemory.MESSAGE_BYTES));
    } catch (IOException e) {
      String failure = "Kafka Connect at " + address + " " + e.getMessage();
      boolean isUnsent =
          e instanceof CallException it && it.stage() == CallException.Stage.NOT_SENT;
      throw isChange && !isUnsent
          ? new UnconfirmedChangeException(failure)
          : new ClientException(failure, e);
    }
    if (response.statusCode() / 100 != 2) {
      throw failureOf(response.statusCode(), messageIn(response.body()), isChange);
    }
    return response.body();
  }

  private RuntimeException failureOf(int status, String message, boolean isChange) {
    String shown = secrets == null ? "" : secrets.hiddenIn(message);
    String failure = "Kafka Connect at %s responds with HTTP %d".formatted(address, status);
    if (!oldestRelease.isEmpty() && message.matches("(?s)HTTP 40[45] .*|Unrecognized field .*")) {
      return new ClientException(
          "%s: this needs Kafka Connect %s or later".formatted(failure, oldestRelease));
    }
    if (status >= FAILED && !REFUSED.matcher(message).find()) {
      String explained = shown.isEmpty() ? failure : failure + ": " + shown;
      return isChange ? new UnconfirmedChangeException(explained) : new ClientException(explained);
    }
    return !shown.isEmpty() && (status == INVALID || status == FAILED)
        ? new BadRequestException(shown)
        : new ClientException(failure + hintFor(status));
  }

  private static String messageIn(byte[] body) {
    JsonNode document = Json.document(body);
    return document == null ? "" : document.path("message").asText("");
  }

  private static String hintFor(int status) {
    return switch (status) {
      case 301, 302, 303, 307, 308 -> ": redirects are not followed";
      case 401, 403 -> ": authentication failed";
      case 404 -> ": no such connector, task or path";
      case 409 -> ": a rebalance is in progress; try again";
      default -> "";
    };
  }
}
