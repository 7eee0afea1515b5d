package io.barnabas.schema.avro;

import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Predicate;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** Checks the depth, the names and the defaults of a parsed schema. */
final class AvroRules {
  static final int MAX_DEPTH = 150;

  private final IdentityHashMap<Schema, Integer> heights = new IdentityHashMap<>();
  private final List<Schema> types = new ArrayList<>();

  private AvroRules() {}

  /** Names are validated only in the types that {@code isStrict} accepts. */
  static void check(Schema schema, Predicate<Schema> isStrict) throws InvalidSchemaException {
    AvroRules rules = new AvroRules();
    rules.height(schema, 0);
    AvroDefaults defaults = new AvroDefaults();
    for (Schema type : rules.types) {
      if (AvroComparison.isNamed(type)) {
        defaults.check(type);
        if (isStrict.test(type)) {
          checkNames(type);
        }
      }
    }
  }

  /**
   * Limits the nesting depth. With named types, even a flat text can nest arbitrarily deep, and the
   * library recurses through every level.
   */
  private int height(Schema type, int depth) throws InvalidSchemaException {
    Integer known = heights.putIfAbsent(type, 0);
    int height = known == null ? 1 : known;
    Limits.check(depth + height, MAX_DEPTH, "nested types");
    if (known == null) {
      types.add(type);
      for (Schema part : parts(type)) {
        height = Math.max(height, 1 + height(part, depth + 1));
      }
      heights.put(type, height);
    }
    return height;
  }

  static List<Schema> parts(Schema type) {
    return switch (type.getType()) {
      case RECORD -> type.getFields().stream().map(Schema.Field::schema).toList();
      case ARRAY -> List.of(type.getElementType());
      case MAP -> List.of(type.getValueType());
      case UNION -> type.getTypes();
      default -> List.of();
    };
  }

  /** Namespaces are not checked: connectors derive them from topics, whose names have hyphens. */
  private static void checkNames(Schema type) throws InvalidSchemaException {
    List<String> names = new ArrayList<>();
    names.add(type.getName());
    if (type.getType() == Schema.Type.RECORD) {
      type.getFields().forEach(field -> names.add(field.name()));
    } else if (type.getType() == Schema.Type.ENUM) {
      names.addAll(type.getEnumSymbols());
    }
    for (String name : names) {
      NameValidator.Result result = NameValidator.UTF_VALIDATOR.validate(name);
      if (!result.isOK()) {
        throw new InvalidSchemaException(
            "Invalid name in " + type.getFullName() + ": " + result.getErrors());
      }
    }
  }
}
