package io.barnabas.console.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.client.ClientException;
import io.barnabas.console.figures.ConsoleMemory;
import io.barnabas.console.outgoing.HttpCaller;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Calls Connect's REST API at the configured address only: no redirect is followed. */
record ConnectClient(ConnectAddress address) {
  private static final int TIMEOUT_SECONDS = 10;
  private static final int INVALID = 400;
  private static final int FAILED = 500;

  /**
   * The status and config of every connector. The configs contain secrets and must not be sent to
   * the browser.
   */
  JsonNode connectors() {
    JsonNode all = Json.boundedDocument(call("GET", "/connectors?expand=status&expand=info"));
    if (all == null || !all.isObject()) {
      throw new ClientException(address + " does not respond as Kafka Connect 2.3 or later does");
    }
    return all;
  }

  ConnectorConfig config(String connector) {
    JsonNode config = Json.boundedDocument(call("GET", pathOf(connector) + "/config"));
    if (config == null || !config.isObject()) {
      throw new ClientException(address + " does not respond as Kafka Connect does");
    }
    return ConnectorConfig.of(config);
  }

  /** Connect before 3.8 accepts only a complete config, so the current config is read first. */
  void reconfigure(String connector, ConnectorConfig.Changes changes) {
    ConnectorConfig config = config(connector).with(changes);
    byte[] _ = sendConfig("PUT", pathOf(connector) + "/config", config.values(), config);
  }

  /** Unlike a PUT, this never replaces an existing connector. */
  void create(ConnectorConfig config) {
    String name = config.required("name");
    if (name.matches(".*[/\\\\%].*")) {
      throw new BadRequestException(
          "choose a connector name without /, \\ and %: Kafka Connect could create this connector, but not pause or delete it");
    }
    if (send(request("GET", BodyPublishers.noBody()), pathOf(name) + "/config").statusCode() / 100
        == 2) {
      throw new BadRequestException(
          "the connector %s exists already, and was not changed. Choose another name"
              .formatted(name));
    }
    byte[] _ =
        sendConfig("POST", "/connectors", Map.of("name", name, "config", config.values()), config);
  }

  /** The installed connector classes. */
  JsonNode plugins() {
    return document(call("GET", "/connector-plugins"));
  }

  /** The settings that the connector's class defines, each with its errors in this config. */
  List<ConnectorField> validate(ConnectorConfig config) {
    String path =
        "/connector-plugins/" + segment(config.required("connector.class")) + "/config/validate";
    return ConnectorField.of(document(sendConfig("PUT", path, config.values(), config)), config);
  }

  void pause(String connector) {
    byte[] _ = call("PUT", pathOf(connector) + "/pause");
  }

  void resume(String connector) {
    byte[] _ = call("PUT", pathOf(connector) + "/resume");
  }

  void delete(String connector) {
    byte[] _ = call("DELETE", pathOf(connector));
  }

  private JsonNode document(byte[] body) {
    JsonNode document = Json.boundedDocument(body);
    if (document == null) {
      throw new ClientException(address + " does not respond as Kafka Connect does");
    }
    return document;
  }

  private byte[] sendConfig(String method, String path, Object body, ConnectorConfig config) {
    HttpResponse<byte[]> response =
        send(request(method, BodyPublishers.ofByteArray(Json.bytes(body))), path);
    // Workers respond with 500 to an unknown class, and older workers also to a sink without
    // topics.
    boolean isExplained =
        response.statusCode() == INVALID
            || (response.statusCode() == FAILED && path.endsWith("/validate"));
    JsonNode refusal = isExplained ? Json.document(response.body()) : null;
    if (refusal != null && refusal.path("message").isTextual()) {
      throw new BadRequestException(config.secrets().hiddenIn(refusal.path("message").asText()));
    }
    return bodyOf(response);
  }

  void restart(String connector, boolean onlyFailed) {
    byte[] _ =
        call("POST", pathOf(connector) + "/restart?includeTasks=true&onlyFailed=" + onlyFailed);
  }

  void restartTask(String connector, long task) {
    byte[] _ = call("POST", pathOf(connector) + "/tasks/" + task + "/restart");
  }

  private static String pathOf(String connector) {
    return "/connectors/" + segment(connector);
  }

  /** Encodes the name as a single path segment. */
  private static String segment(String connector) {
    if (connector.matches("\\.{0,2}")) {
      throw new BadRequestException("'" + connector + "' is not a valid connector name");
    }
    return URLEncoder.encode(connector, UTF_8).replace("+", "%20");
  }

  private byte[] call(String method, String path) {
    return bodyOf(send(request(method, BodyPublishers.noBody()), path));
  }

  private HttpRequest.Builder request(String method, HttpRequest.BodyPublisher body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder().header("Content-Type", "application/json").method(method, body);
    if (!address.authorization().isEmpty() && address.servers().size() == 1) {
      request.header("Authorization", address.authorization());
    }
    return request;
  }

  private byte[] bodyOf(HttpResponse<byte[]> response) {
    if (response.statusCode() / 100 != 2) {
      // The response body is omitted, because it could quote a config.
      throw new ClientException(
          "Kafka Connect at %s responds with HTTP %d%s"
              .formatted(address, response.statusCode(), hintFor(response.statusCode())));
    }
    return response.body();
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

  private HttpResponse<byte[]> send(HttpRequest.Builder request, String path) {
    try (HttpCaller caller =
        new HttpCaller(address.servers(), Duration.ofSeconds(TIMEOUT_SECONDS))) {
      return caller.send(
          request,
          path,
          HttpResponse.BodyHandlers.limiting(
              HttpResponse.BodyHandlers.ofByteArray(), ConsoleMemory.MESSAGE_BYTES));
    } catch (IOException e) {
      throw new ClientException("Kafka Connect at " + address + " " + e.getMessage(), e);
    }
  }
}
