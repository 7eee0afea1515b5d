package io.barnabas.console.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.console.web.Json;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.QualifiedSubject;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** A client for an external schema registry, which may implement only part of Confluent's API. */
record RegistryClient(RegistryConnection connection) implements SchemaCatalog {
  private static final int SCHEMA_BYTES = Math.min(ConsoleMemory.MESSAGE_BYTES, 8 << 20);
  private static final int LIST_BYTES = Math.clamp(ConsoleMemory.SHARE / 8, 8 << 20, 32 << 20);
  private static final int MAX_TOKENS = 250_000;
  private static final int NOT_FOUND = 404;
  private static final int INCOMPATIBLE = 409;
  private static final int INVALID = 422;

  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build())
              .build());

  @Override
  public List<String> subjects() throws IOException {
    JsonNode all = bodyOf(connection.call("/subjects", null, LIST_BYTES));
    return elements(Optional.of(all)).stream().map(JsonNode::asText).sorted().toList();
  }

  @Override
  public List<Integer> versions(String subject) throws IOException {
    return elements(find("/subjects/" + segment(subject) + "/versions")).stream()
        .map(JsonNode::asInt)
        .sorted()
        .toList();
  }

  @Override
  public Optional<Version> version(String subject, int version) throws IOException {
    Optional<JsonNode> found =
        find("/subjects/" + segment(subject) + "/versions/" + version + "?deleted=true");
    return textOf(found)
        .map(text -> new Version(subject, version, found.orElseThrow().path("id").asInt(), text));
  }

  @Override
  public Optional<SchemaText> byId(int id) throws IOException {
    return textOf(find("/schemas/ids/" + id));
  }

  @Override
  public Optional<SchemaText> byId(int id, String subject) throws IOException {
    return textOf(find("/schemas/ids/" + id + "?subject=" + segment(subject)));
  }

  @Override
  public Optional<SchemaText> byGuid(String guid) throws IOException {
    Optional<JsonNode> found = find("/schemas/guids/" + segment(guid));
    if (found.orElse(null) instanceof ObjectNode schema
        && !schema.path("references").isEmpty()
        && !schema.has("subject")) {
      // Confluent's response omits the context that the references belong to, so look it up.
      firstIdOf(guid).ifPresent(id -> schema.put("subject", contextIn(id)));
    }
    return textOf(found);
  }

  @Override
  public List<String> subjectsOf(int id) throws IOException {
    return subjectsWith(id, "?deleted=true");
  }

  @Override
  public List<String> subjectsOf(int id, String subject) throws IOException {
    return subjectsWith(id, "?deleted=true&subject=" + segment(subject));
  }

  private List<String> subjectsWith(int id, String query) throws IOException {
    String schema = "/schemas/ids/" + id;
    HttpResponse<byte[]> response =
        connection.call(schema + "/subjects" + query, null, SCHEMA_BYTES);
    if (lacksRoute(response)) {
      // Karapace has no /subjects route for an id, but its /versions route names the subjects.
      return elements(find(schema + "/versions" + query)).stream()
          .map(it -> it.path("subject").asText())
          .distinct()
          .toList();
    }
    return elements(found(response)).stream().map(JsonNode::asText).toList();
  }

  @Override
  public List<String> subjectsOfGuid(String guid) throws IOException {
    Optional<JsonNode> schema = find("/schemas/guids/" + segment(guid));
    if (schema.isPresent() && schema.get().has("id")) {
      return subjectsOf(schema.get().path("id").asInt());
    }
    Optional<JsonNode> first = firstIdOf(guid);
    return first.isEmpty()
        ? List.of()
        : subjectsOf(first.get().path("id").asInt(), contextIn(first.get()));
  }

  /** A GUID is served from the first context that has it. */
  private Optional<JsonNode> firstIdOf(String guid) throws IOException {
    return elements(find("/schemas/guids/" + segment(guid) + "/ids")).stream().findFirst();
  }

  private static String contextIn(JsonNode id) {
    return ":" + id.path("context").asText(".") + ":";
  }

  @Override
  public String compatibility(String subject) throws IOException {
    Optional<JsonNode> own =
        subject.isEmpty()
            ? Optional.empty()
            : find("/config/" + segment(subject) + "?defaultToGlobal=true");
    return (own.isPresent() ? own : find("/config"))
        .map(config -> config.path("compatibilityLevel").textValue())
        .orElseThrow(this::foreign);
  }

  @Override
  public List<String> whyIncompatible(String subject, SchemaText candidate)
      throws IOException, InvalidSchemaException {
    String versions = "/compatibility/subjects/" + segment(subject) + "/versions";
    HttpResponse<byte[]> response = post(versions + "?verbose=true", candidate);
    if (lacksRoute(response)) {
      // Karapace requires a version in the path.
      response = post(versions + "/latest?verbose=true", candidate);
      if (found(response).isEmpty()) {
        return List.of();
      }
    }
    JsonNode verdict = bodyOf(response);
    if (!verdict.path("is_compatible").isBoolean()) {
      throw foreign();
    }
    List<String> reasons = verdict.path("messages").valueStream().map(JsonNode::asText).toList();
    if (verdict.path("is_compatible").booleanValue()) {
      return List.of();
    }
    return reasons.isEmpty() ? List.of("the registry gives no reason") : reasons;
  }

  @Override
  public int addVersion(String subject, SchemaText text)
      throws IOException, InvalidSchemaException {
    JsonNode id = bodyOf(post("/subjects/" + segment(subject) + "/versions", text)).path("id");
    if (!id.isInt()) {
      throw foreign();
    }
    return id.asInt();
  }

  @Override
  public void delete(String subject, OptionalInt version, boolean isPermanent) throws IOException {
    // Deleting an alias would delete its target, for which the user's permission was not checked.
    if (!ownConfig(subject).path("alias").asText("").isEmpty()) {
      throw new IOException("'" + subject + "' is an alias; delete the subject that it stands for");
    }
    change(
        "DELETE",
        "/subjects/"
            + segment(subject)
            + (version.isPresent() ? "/versions/" + version.getAsInt() : "")
            + (isPermanent ? "?permanent=true" : ""),
        null);
  }

  @Override
  public void setCompatibility(String subject, Optional<CompatibilityLevel> level)
      throws IOException {
    String path = subject.isEmpty() ? "/config" : "/config/" + segment(subject);
    if (level.isPresent()) {
      change("PUT", path, Json.bytes(Map.of("compatibility", level.get())));
      return;
    }
    JsonNode own = ownConfig(subject);
    if (own.properties().stream()
        .anyMatch(it -> !it.getKey().startsWith("compatibilityLevel") && !it.getValue().isNull())) {
      throw new IOException(
          "the config of '%s' has other fields, which the registry would delete too. Choose a level instead"
              .formatted(subject));
    }
    if (!own.isMissingNode()) {
      change("DELETE", path, null);
    }
  }

  private JsonNode ownConfig(String subject) throws IOException {
    return find("/config/" + segment(subject)).orElse(JSON.missingNode());
  }

  private void change(String method, String path, byte @Nullable [] body) throws IOException {
    HttpResponse<byte[]> response = connection.call(method, path, body, SCHEMA_BYTES);
    if ((response.statusCode() == INVALID || response.statusCode() == NOT_FOUND)
        && errorOf(response).has("message")) {
      throw connection.failure("refuses: " + errorOf(response).path("message").asText());
    }
    JsonNode _ = bodyOf(response);
  }

  private HttpResponse<byte[]> post(String path, SchemaText schema)
      throws IOException, InvalidSchemaException {
    Map<String, Object> body =
        new HashMap<>(Map.of("schemaType", schema.type(), "schema", schema.schema()));
    if (!schema.references().isEmpty()) {
      body.put("references", schema.references());
    }
    HttpResponse<byte[]> response = connection.call(path, Json.bytes(body), SCHEMA_BYTES);
    int status = response.statusCode();
    if ((status == INVALID || status == INCOMPATIBLE) && errorOf(response).has("error_code")) {
      JsonNode message = errorOf(response).path("message");
      throw new InvalidSchemaException(
          message.isContainerNode() ? message.toString() : message.asText());
    }
    return response;
  }

  /**
   * Encodes a name as a single path segment. Rejects {@code .} and {@code ..}, which would change
   * the path.
   */
  private static String segment(String name) throws IOException {
    if (name.matches("\\.{0,2}")) {
      throw new IOException("'" + name + "' can't be a subject of an outside registry");
    }
    return URLEncoder.encode(name, UTF_8).replace("+", "%20");
  }

  private Optional<JsonNode> find(String path) throws IOException {
    return found(connection.call(path, null, SCHEMA_BYTES));
  }

  private Optional<JsonNode> found(HttpResponse<byte[]> response) throws IOException {
    return response.statusCode() == NOT_FOUND && !lacksRoute(response)
        ? Optional.empty()
        : Optional.of(bodyOf(response));
  }

  /**
   * A plain 404 means an unknown route. For a missing resource, a registry sends an error code such
   * as 40403.
   */
  private static boolean lacksRoute(HttpResponse<byte[]> response) {
    return response.statusCode() == NOT_FOUND
        && errorOf(response).path("error_code").asInt() / 100 != NOT_FOUND;
  }

  private static JsonNode errorOf(HttpResponse<byte[]> response) {
    JsonNode error = Json.document(response.body());
    return error == null ? JSON.missingNode() : error;
  }

  private JsonNode bodyOf(HttpResponse<byte[]> response) throws IOException {
    int status = response.statusCode();
    if (status / 100 != 2) {
      throw connection.failure("responds with HTTP " + status + hintFor(status));
    }
    try {
      return JSON.readTree(response.body());
    } catch (StreamConstraintsException _) {
      throw connection.failure(
          "sent more than " + MAX_TOKENS + " JSON tokens, or JSON that is nested too deeply");
    } catch (IOException _) {
      throw foreign();
    }
  }

  private static String hintFor(int status) {
    return switch (status) {
      case 301, 302, 303, 307, 308 -> ": redirects are not followed";
      case 401 -> ": authentication failed";
      case 403 -> ": authorization failed";
      case NOT_FOUND -> ": check the path of its URL";
      default -> "";
    };
  }

  private List<JsonNode> elements(Optional<JsonNode> array) throws IOException {
    if (array.isPresent() && !array.get().isArray()) {
      throw foreign();
    }
    return array.stream().flatMap(JsonNode::valueStream).toList();
  }

  private Optional<SchemaText> textOf(Optional<JsonNode> found) throws IOException {
    if (found.isEmpty()) {
      return Optional.empty();
    }
    JsonNode schema = found.get();
    if (!schema.path("schema").isTextual()) {
      throw foreign();
    }
    return Optional.of(
        QualifiedSubject.resolve(
            QualifiedSubject.contextOf(schema.path("subject").asText()),
            new SchemaText(
                typeOf(schema),
                schema.path("schema").asText(),
                schema
                    .path("references")
                    .valueStream()
                    .map(RegistryClient::referenceOf)
                    .toList())));
  }

  private SchemaType typeOf(JsonNode schema) throws IOException {
    try {
      return SchemaType.valueOf(schema.path("schemaType").asText("AVRO"));
    } catch (IllegalArgumentException _) {
      throw connection.failure("sent a schema that is not Avro, Protobuf or JSON Schema");
    }
  }

  private static SchemaReference referenceOf(JsonNode reference) {
    return new SchemaReference(
        reference.path("name").asText(),
        reference.path("subject").asText(),
        reference.path("version").asInt());
  }

  private IOException foreign() {
    return connection.failure("does not respond as a schema registry does");
  }
}
