package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The types of JSON Schema, with {@code number} split so that every value has exactly one kind. */
enum Kind {
  NULL,
  BOOLEAN,
  INTEGER,
  FRACTION,
  STRING,
  ARRAY,
  OBJECT;

  static Kind of(JsonNode value) {
    return switch (value.getNodeType()) {
      case NUMBER -> value.canConvertToExactIntegral() ? INTEGER : FRACTION;
      case BOOLEAN -> BOOLEAN;
      case STRING, BINARY -> STRING;
      case ARRAY -> ARRAY;
      case OBJECT, POJO -> OBJECT;
      case NULL, MISSING -> NULL;
    };
  }

  /** The kinds that a type name covers; empty for an unknown name. */
  static Set<Kind> named(String type) {
    return switch (type) {
      case "null", "boolean", "integer", "string", "array", "object" ->
          EnumSet.of(valueOf(type.toUpperCase(Locale.ROOT)));
      case "number" -> EnumSet.of(INTEGER, FRACTION);
      default -> Set.of();
    };
  }

  String typeName() {
    return this == FRACTION ? "number" : name().toLowerCase(Locale.ROOT);
  }
}
