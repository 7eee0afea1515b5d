package io.barnabas.registry.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads and writes the JSON that {@code _schemas} and the API have in common. A field of the wrong
 * type causes an {@link IllegalArgumentException} that names the field.
 */
public final class StoredJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

  private StoredJson() {}

  public static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  /** Parses JSON that this class has written. */
  public static ObjectNode object(String json) {
    try {
      return json.isEmpty() ? object() : (ObjectNode) MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ObjectNode object(ByteBuffer json, String what) {
    byte[] bytes = new byte[json.remaining()];
    json.duplicate().get(bytes);
    try {
      if (MAPPER.readTree(bytes) instanceof ObjectNode object) {
        return object;
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(what + " is not JSON", e);
    }
    throw new IllegalArgumentException(what + " is not a JSON object");
  }

  static ByteBuffer bytes(ObjectNode json) {
    try {
      return ByteBuffer.wrap(MAPPER.writeValueAsBytes(json));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Serializes an object field with sorted keys and without nulls. Returns an empty string for a
   * missing or empty object.
   */
  public static String sorted(JsonNode parent, String field) {
    if (!parent.hasNonNull(field)) {
      return "";
    }
    if (!parent.get(field).isObject()) {
      throw new IllegalArgumentException(field + " must be an object");
    }
    try {
      String json =
          MAPPER
              .writer()
              .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
              .without(JsonNodeFeature.WRITE_NULL_PROPERTIES)
              .writeValueAsString(parent.get(field));
      return json.equals("{}") ? "" : json;
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(field + " is nested too deeply", e);
    }
  }

  public static String text(JsonNode parent, String field) {
    if (!parent.path(field).isTextual()) {
      throw new IllegalArgumentException(field + " must be a string");
    }
    return parent.get(field).textValue();
  }

  public static int number(JsonNode parent, String field) {
    try {
      // Accept 1, "1" and 1.0, as Confluent does.
      JsonNode value = parent.path(field);
      return value.isInt()
          ? value.intValue()
          : Integer.parseInt(value.asText().strip().replaceFirst("\\.0+$", ""));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(field + " must be a 32-bit integer", e);
    }
  }

  /** Reads {@code schemaType}, {@code schema} and {@code references}. */
  public static SchemaText schemaText(JsonNode json) {
    return new SchemaText(type(json), text(json, "schema"), references(json));
  }

  private static SchemaType type(JsonNode json) {
    return switch (json.hasNonNull("schemaType") ? text(json, "schemaType") : "") {
      case "", "AVRO" -> SchemaType.AVRO;
      case "PROTOBUF" -> SchemaType.PROTOBUF;
      case "JSON" -> SchemaType.JSON;
      default -> throw new IllegalArgumentException("schemaType must be AVRO, PROTOBUF or JSON");
    };
  }

  private static List<SchemaReference> references(JsonNode json) {
    if (json.hasNonNull("references") && !json.get("references").isArray()) {
      throw new IllegalArgumentException("references must be an array");
    }
    List<SchemaReference> references = new ArrayList<>();
    for (JsonNode one : json.path("references")) {
      try {
        references.add(
            new SchemaReference(text(one, "name"), text(one, "subject"), number(one, "version")));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "references[%d].%s".formatted(references.size(), e.getMessage()), e);
      }
    }
    return references;
  }

  /** Adds the content's fields to {@code json}, omitting default values. */
  public static ObjectNode put(ObjectNode json, SchemaContent content) {
    SchemaText text = content.text();
    if (text.type() != SchemaType.AVRO) {
      json.put("schemaType", text.type().name());
    }
    if (!text.references().isEmpty()) {
      ArrayNode references = json.putArray("references");
      for (SchemaReference one : text.references()) {
        references
            .addObject()
            .put("name", one.name())
            .put("subject", one.subject())
            .put("version", one.version());
      }
    }
    if (!content.metadata().isEmpty()) {
      json.set("metadata", object(content.metadata()));
    }
    if (!content.ruleSet().isEmpty()) {
      json.set("ruleSet", object(content.ruleSet()));
    }
    return json.put("schema", text.schema());
  }
}
