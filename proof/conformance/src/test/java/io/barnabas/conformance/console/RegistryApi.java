package io.barnabas.conformance.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Registers schemas as a serializer does. Single quotes in schemas stand for double quotes. */
record RegistryApi(int port) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();

  String url() {
    return "http://localhost:" + port;
  }

  int register(String subject, String type, String schema) {
    return register(subject, type, schema, List.of());
  }

  /** Retries until the registry is ready, and returns the schema id. */
  int register(String subject, String type, String schema, List<Map<String, ?>> references) {
    JsonNode body =
        JSON.valueToTree(
            Map.of(
                "schemaType", type, "schema", schema.replace('\'', '"'), "references", references));
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url() + "/subjects/" + subject + "/versions"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
            .build();
    AtomicReference<JsonNode> response = new AtomicReference<>(JSON.missingNode());
    Eventually.holds(() -> response.updateAndGet(_ -> send(request)).has("id"), response::get);
    return response.get().path("id").asInt();
  }

  String guidOf(int id) {
    return send(HttpRequest.newBuilder(URI.create(url() + "/schemas/ids/" + id)).build())
        .path("guid")
        .asText();
  }

  private static JsonNode send(HttpRequest request) {
    try {
      return JSON.readTree(
          HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
