package io.barnabas.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Rewrites constructs that Confluent's registry accepts but the Avro specification forbids: {@code
 * {"type":"Name"}} becomes the plain name, and a definition moves to its first use. Most malformed
 * input is left for the parser to reject.
 */
final class AvroSpecRewriter {
  static final Set<String> NAMED = Set.of("record", "error", "enum", "fixed");
  private static final Set<String> PRIMITIVES =
      Set.of("null", "boolean", "int", "long", "float", "double", "bytes", "string");

  private final Set<String> defined;
  private final Map<String, ObjectNode> definitions = new HashMap<>();
  private final Set<JsonNode> moved = Collections.newSetFromMap(new IdentityHashMap<>());
  private boolean isChanged;

  private AvroSpecRewriter(Set<String> referenced) {
    defined = new HashSet<>(referenced);
  }

  /** Returns the rewritten schema, or {@code text} if it needs no change. Modifies {@code tree}. */
  static String standard(String text, JsonNode tree, Set<String> referenced)
      throws InvalidSchemaException {
    AvroSpecRewriter spelling = new AvroSpecRewriter(referenced);
    spelling.collect(tree, "");
    JsonNode rewritten = spelling.rewrite(tree, "", 0);
    return spelling.isChanged ? rewritten.toString() : text;
  }

  /** Returns the end of an error message about an undefined name; empty if there is no advice. */
  static String adviceOn(String fullName) {
    String name = fullName.substring(fullName.lastIndexOf('.') + 1);
    String lower = name.toLowerCase(Locale.ROOT);
    boolean isComplex = NAMED.contains(lower) || lower.matches("array|map");
    if (!name.equals(lower) && (isComplex || PRIMITIVES.contains(lower))) {
      return ". Avro's own types are in lower case: write \"" + lower + "\"";
    }
    if (isComplex) {
      return ". Write this type as an object of its own: {\"type\": \"" + lower + "\", ...}";
    }
    return name.matches("object|integer|number") ? ". That is a type of JSON Schema" : "";
  }

  private interface Step {
    JsonNode take(JsonNode part, String namespace) throws InvalidSchemaException;
  }

  private JsonNode collect(JsonNode type, String namespace) throws InvalidSchemaException {
    if (type instanceof ObjectNode object && isDefinition(type)) {
      definitions.putIfAbsent(nameOf(type, namespace), object);
    }
    rejectObscureMistakes(type);
    return withParts(type, namespace, this::collect);
  }

  /** Avro's parser rejects these too, but with a message about its own classes. */
  private static void rejectObscureMistakes(JsonNode type) throws InvalidSchemaException {
    if (type.isArray() && type.valueStream().anyMatch(JsonNode::isArray)) {
      throw new InvalidSchemaException(
          "Invalid Avro schema: Nested union; list its types in the outer union");
    }
    if (type.path("type").asText().matches("record|error")) {
      for (JsonNode field : type.path("fields")) {
        String order = field.path("order").asText().toLowerCase(Locale.ROOT);
        if (field.has("order") && !order.matches("ascending|descending|ignore")) {
          throw new InvalidSchemaException(
              "Invalid Avro schema: the order of the field %s must be ascending, descending or ignore"
                  .formatted(Limits.abbreviate(field.path("name").asText(), 200)));
        }
      }
    }
  }

  private JsonNode rewrite(JsonNode type, String namespace, int depth)
      throws InvalidSchemaException {
    String kind = type.path("type").textValue();
    if (type.isTextual()) {
      return use(type.textValue(), namespace, depth);
    } else if (moved.contains(type)) {
      return TextNode.valueOf(nameOf(type, namespace));
    } else if (isDefinition(type)) {
      defined.add(nameOf(type, namespace));
    } else if (kind != null && !PRIMITIVES.contains(kind) && !kind.matches("array|map")) {
      isChanged = true;
      return use(kind, namespace, depth);
    }
    return withParts(type, namespace, (part, inner) -> rewrite(part, inner, depth + 1));
  }

  /**
   * Inlines a definition that comes after this use. Like Avro's parser, also tries the name without
   * the namespace.
   */
  private JsonNode use(String name, String namespace, int depth) throws InvalidSchemaException {
    String fullName = qualified(name, namespace);
    ObjectNode later = definitions.get(fullName);
    if (later == null
        || PRIMITIVES.contains(name)
        || defined.contains(fullName)
        || defined.contains(name)) {
      return TextNode.valueOf(name);
    }
    Limits.check(depth, AvroRules.MAX_DEPTH, "nested types");
    isChanged = true;
    moved.add(later.put("namespace", namespaceOf(fullName)));
    return rewrite(later.objectNode().setAll(later), namespace, depth);
  }

  /** Replaces each directly nested type with the result of {@code step}. */
  private static JsonNode withParts(JsonNode type, String namespace, Step step)
      throws InvalidSchemaException {
    for (int i = 0; type instanceof ArrayNode union && i < union.size(); i++) {
      union.set(i, step.take(union.get(i), namespace));
    }
    switch (type.path("type").asText()) {
      case "array" -> replace(type, "items", namespace, step);
      case "map" -> replace(type, "values", namespace, step);
      case "record", "error" -> {
        for (JsonNode field : type.path("fields")) {
          replace(field, "type", namespaceOf(nameOf(type, namespace)), step);
        }
      }
      default -> {}
    }
    return type;
  }

  private static void replace(JsonNode parent, String key, String namespace, Step step)
      throws InvalidSchemaException {
    if (parent instanceof ObjectNode object && parent.has(key)) {
      object.set(key, step.take(parent.path(key), namespace));
    }
  }

  private static boolean isDefinition(JsonNode type) {
    return NAMED.contains(type.path("type").asText());
  }

  private static String nameOf(JsonNode definition, String outer) {
    JsonNode own = definition.path("namespace");
    return qualified(definition.path("name").asText(), own.isTextual() ? own.textValue() : outer);
  }

  private static String qualified(String name, String namespace) {
    return namespace.isEmpty() || name.contains(".") ? name : namespace + "." + name;
  }

  private static String namespaceOf(String fullName) {
    return fullName.substring(0, Math.max(0, fullName.lastIndexOf('.')));
  }
}
