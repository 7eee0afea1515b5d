package io.barnabas.registry.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.SchemaContent;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.StoredVersion;

/** Shows stored schemas in the {@code format} that a request asks for. */
record SchemaJson(Registry registry, Request request) {
  /** The schema's content, without its subject, version or id. */
  ObjectNode content(StoredVersion stored) {
    return put(StoredJson.object(), stored);
  }

  ObjectNode version(StoredVersion stored) {
    ObjectNode json =
        StoredJson.object()
            .put("subject", stored.subject())
            .put("version", stored.version())
            .put("id", stored.id());
    return dated(put(json, stored), stored);
  }

  /** Adds when a version was written, and whether it is deleted. */
  ObjectNode dated(ObjectNode json, StoredVersion stored) {
    long timestampMs = registry.log().known().map(state -> state.timestampMs(stored)).orElse(-1L);
    return (timestampMs < 0 ? json : json.put("ts", timestampMs))
        .put("deleted", stored.isDeleted());
  }

  private ObjectNode put(ObjectNode json, StoredVersion stored) {
    json.put("guid", stored.guid().toString());
    SchemaContent content = stored.content();
    if (request.parameter("referenceFormat").filter("qualified"::equalsIgnoreCase).isPresent()) {
      content = new SchemaContent(stored.qualifiedText(), content.metadata(), content.ruleSet());
    }
    json.put("schemaType", content.text().type().name());
    return StoredJson.put(json, content).put("schema", text(stored));
  }

  Response plain(StoredVersion stored) {
    return Response.bytes(text(stored).getBytes(UTF_8));
  }

  private String text(StoredVersion stored) {
    return request
        .parameter("format")
        .map(format -> registry.formatted(stored, format))
        .orElse(stored.content().text().schema());
  }
}
