package io.barnabas.schema.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.avro.Schema;

/**
 * Finds the branch of a union that a JSON value belongs to. A value is shown with its branch's name
 * exactly if it would otherwise be taken for another branch.
 */
public final class AvroUnion {
  private AvroUnion() {}

  /** Returns the JSON of a union's value. */
  public static JsonNode json(List<Schema> branches, int index, JsonNode value) {
    return named(branches, value) < 0 && matching(branches, value) == index
        ? value
        : JsonNodeFactory.instance.objectNode().set(branches.get(index).getFullName(), value);
  }

  /** The branch that {@code {"BRANCH": value}} names, or -1. */
  static int named(List<Schema> branches, JsonNode value) {
    for (int i = 0; i < branches.size() && value.size() == 1; i++) {
      if (value.has(branches.get(i).getFullName())) {
        return i;
      }
    }
    return -1;
  }

  /** The branch of a default, which is the first one that fits, or -1. */
  static int ofDefault(List<Schema> branches, JsonNode value) {
    return branches.stream()
        .filter(it -> fits(it, value) || (isBytes(it) && value.isTextual()))
        .findFirst()
        .map(it -> indexOf(branches, it))
        .orElse(-1);
  }

  /** The branch of a value that names none; -1 if no branch matches, or several match equally. */
  static int matching(List<Schema> branches, JsonNode value) {
    List<Schema> fitting = filter(branches, it -> fits(it, value));
    if (fitting.isEmpty()) {
      fitting = filter(branches, it -> fitsLogically(it, value));
    } else if (fitting.size() > 1 && value.isIntegralNumber()) {
      fitting = List.of(exactest(fitting));
    } else if (fitting.size() > 1) {
      fitting = filter(fitting, it -> hasExactFields(it, value));
    }
    return fitting.size() == 1 ? indexOf(branches, fitting.getFirst()) : -1;
  }

  private static List<Schema> filter(List<Schema> branches, Predicate<Schema> test) {
    return branches.stream().filter(test).toList();
  }

  /** Compares by identity, as {@link Schema#equals} walks both schemas. */
  @SuppressWarnings("ReferenceEquality")
  private static int indexOf(List<Schema> branches, Schema branch) {
    int index = 0;
    while (branches.get(index) != branch) {
      index++;
    }
    return index;
  }

  private static Schema exactest(List<Schema> fitting) {
    return Stream.of(Schema.Type.INT, Schema.Type.LONG, Schema.Type.DOUBLE)
        .flatMap(type -> fitting.stream().filter(it -> it.getType() == type))
        .findFirst()
        .orElse(fitting.getFirst());
  }

  private static boolean hasExactFields(Schema schema, JsonNode value) {
    return schema.getType() == Schema.Type.RECORD
        && schema.getFields().size() == value.size()
        && schema.getFields().stream().allMatch(it -> value.has(it.name()));
  }

  private static boolean isBytes(Schema schema) {
    return schema.getType() == Schema.Type.BYTES || schema.getType() == Schema.Type.FIXED;
  }

  private static boolean fitsLogically(Schema schema, JsonNode value) {
    return value.isTextual()
        ? isBytes(schema) || AvroTime.of(schema) != null
        : isBytes(schema) && AvroBytes.fits(schema, value);
  }

  /** Checks only the value's JSON type, so that nested unions need no backtracking. */
  private static boolean fits(Schema schema, JsonNode value) {
    return switch (schema.getType()) {
      case NULL -> value.isNull();
      case BOOLEAN -> value.isBoolean();
      case INT -> value.isIntegralNumber() && value.canConvertToInt();
      case LONG -> value.isIntegralNumber() && value.canConvertToLong();
      case FLOAT, DOUBLE -> Scalars.isReal(value);
      case STRING -> value.isTextual();
      case ENUM -> value.isTextual() && schema.hasEnumSymbol(value.textValue());
      case ARRAY -> value.isArray();
      case MAP, RECORD -> value.isObject();
      case BYTES, FIXED, UNION -> false;
    };
  }
}
