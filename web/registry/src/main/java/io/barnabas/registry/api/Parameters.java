package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.config.acl.Operation;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.SubjectNames;
import io.barnabas.registry.store.Submission;
import io.barnabas.schema.QualifiedSubject;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the path, query and body parameters that several routes share. */
final class Parameters {
  /** The size limit for a schema's metadata, and for its rule set. */
  private static final int MAX_CONTRACT_CHARS = 64 << 10;

  private Parameters() {}

  /** The version in the path; -1 for the latest. */
  static int version(Request request) {
    String text = request.path("version");
    if (text.equalsIgnoreCase("latest") || text.equals("-1")) {
      return -1;
    }
    long version = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : 0;
    if (version < 1 || version > Integer.MAX_VALUE) {
      throw RegistryError.INVALID_VERSION.because(
          "The version must be a number from 1 to 2147483647, -1 or \"latest\"");
    }
    return (int) version;
  }

  /**
   * The context in the URL, which applies to unqualified subject names. The URL may omit its
   * leading dot and surrounding colons.
   */
  static String context(Request request) {
    String given = request.names().get("context");
    if (given == null) {
      return QualifiedSubject.DEFAULT_CONTEXT;
    }
    String name = given.replaceAll("^:|:$", "");
    if (name.contains(":")) {
      throw RegistryError.BAD_REQUEST.because("The name of a context must not contain a colon");
    }
    return name.startsWith(".") ? name : "." + name;
  }

  /**
   * Qualifies a subject name with the URL's context, unless it already has a context. Does not
   * validate the name.
   */
  static String qualified(Request request, String name) {
    return QualifiedSubject.isQualified(name)
        ? name
        : QualifiedSubject.resolve(context(request), name);
  }

  /** Also accepts {@code deleted_only}, which Confluent's Python client sends. */
  static boolean deletedOnly(Request request) {
    return request.flag("deletedOnly") || request.flag("deleted_only");
  }

  static JsonNode body(Request request) {
    if (!request.json().isObject()) {
      throw RegistryError.BAD_REQUEST.because("The body must be a JSON object");
    }
    return request.json();
  }

  /**
   * Parses the schema in the request body. The caller must be authorized to read the subjects that
   * it references.
   */
  static Submission submission(Request request, String subject) {
    JsonNode body = body(request);
    for (String field : List.of("schemaTagsToAdd", "schemaTagsToRemove")) {
      if (!body.path(field).isEmpty()) {
        throw RegistryError.UNSUPPORTED.because(field + " is not supported");
      }
    }
    try {
      boolean isContractOnly =
          body.path("schema").asText("").isEmpty()
              && !body.path("schema").isContainerNode()
              && (body.hasNonNull("metadata") || body.hasNonNull("ruleSet"));
      return new Submission(
          isContractOnly
              ? null
              : withReadableReferences(request, subject, StoredJson.schemaText(body)),
          contract(body, "metadata"),
          contract(body, "ruleSet"),
          optionalNumber(body, "id"),
          optionalNumber(body, "version"),
          request.flag("normalize"),
          request.header("User-Agent").filter(it -> it.contains("Java/")).isPresent());
    } catch (IllegalArgumentException e) {
      throw RegistryError.INVALID_SCHEMA.because("Invalid schema: " + e.getMessage());
    }
  }

  private static SchemaText withReadableReferences(
      Request request, String subject, SchemaText text) {
    List<SchemaReference> references =
        text.references().stream()
            .map(
                it ->
                    new SchemaReference(
                        it.name(), referenced(request, subject, it.subject()), it.version()))
            .toList();
    return new SchemaText(text.type(), text.schema(), references);
  }

  /**
   * Rejects a reference from another context to the default context. Its name would be stored
   * unqualified, and clients would resolve it in the parent's context.
   */
  static String relative(String parent, String name, RegistryError refusal) {
    String stored = SubjectNames.checked(name);
    if (QualifiedSubject.isQualified(parent)
        && QualifiedSubject.isQualified(name)
        && !QualifiedSubject.isQualified(stored)) {
      throw refusal.because("A subject of another context can't refer to the default context");
    }
    return stored;
  }

  private static String referenced(Request request, String parent, String name) {
    return SubjectAuthorization.require(
        request, Operation.DESCRIBE, relative(parent, name, RegistryError.INVALID_SCHEMA));
  }

  private static @Nullable String contract(JsonNode body, String field) {
    String json = StoredJson.sorted(body, field);
    if (json.length() > MAX_CONTRACT_CHARS) {
      throw RegistryError.SCHEMA_TOO_LARGE.because(
          field + " exceeds " + MAX_CONTRACT_CHARS + " characters");
    }
    return body.hasNonNull(field) ? json : null;
  }

  /** Clients send 0 or -1 for none. */
  private static int optionalNumber(JsonNode body, String field) {
    int number = body.hasNonNull(field) ? StoredJson.number(body, field) : 0;
    if (number < -1) {
      throw new IllegalArgumentException(field + " must be positive");
    }
    return Math.max(0, number);
  }
}
