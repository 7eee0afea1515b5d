package io.barnabas.conformance.answers;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.protocol.ApiKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Kafka's published schemas, from which our messages are generated too. */
final class RequestSchemas {
  private static final Map<ApiKey, JsonNode> SCHEMAS = new ConcurrentHashMap<>();

  private RequestSchemas() {}

  /** Removes the fields that a version lacks, so that one pattern serves all versions. */
  static void fit(ApiKey api, int version, JsonNode request) {
    fit(SCHEMAS.computeIfAbsent(api, RequestSchemas::read), version, request);
  }

  private static void fit(JsonNode schema, int version, JsonNode value) {
    if (!(value instanceof ObjectNode struct)) {
      value.forEach(element -> fit(schema, version, element));
      return;
    }
    for (JsonNode field : schema.path("fields")) {
      String published = field.get("name").asText();
      String name = Character.toLowerCase(published.charAt(0)) + published.substring(1);
      if (includes(
          field.path(struct.path(name).isNull() ? "nullableVersions" : "versions"), version)) {
        fit(field, version, struct.path(name));
      } else {
        struct.remove(name);
      }
    }
  }

  private static boolean includes(JsonNode versions, int version) {
    String[] ends = versions.asText("999").replace("+", "-999").split("-", -1);
    return Integer.parseInt(ends[0]) <= version
        && version <= Integer.parseInt(ends[ends.length - 1]);
  }

  private static JsonNode read(ApiKey api) {
    try (InputStream file =
        RequestSchemas.class.getResourceAsStream(
            "/common/message/" + api.apiName() + "Request.json")) {
      return Question.JSON.reader().with(JsonReadFeature.ALLOW_JAVA_COMMENTS).readTree(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
