package io.barnabas.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.Budget;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import org.jspecify.annotations.Nullable;

/**
 * Checks field defaults within a work limit, which Avro's own check lacks. A record's default is
 * filled in from its fields' defaults, which may be cyclic or grow exponentially.
 */
final class AvroDefaults {
  private final Budget budget = new Budget(1_000_000, Limits.MAX_JSON_DEPTH);

  /**
   * Rejects only defaults that exceed the limits. A default of the wrong type is accepted, as in
   * other registries.
   */
  void check(Schema type) throws InvalidSchemaException {
    if (type.getType() != Schema.Type.RECORD) {
      return;
    }
    for (Schema.Field field : type.getFields()) {
      try {
        var _ = fits(field.schema(), Accessor.defaultValue(field));
      } catch (Budget.Exceeded e) {
        throw new InvalidSchemaException(
            "The default of the field %s.%s %s"
                .formatted(type.getFullName(), field.name(), e.getMessage()));
      }
    }
  }

  /**
   * Whether the field has a default that a reader can use. The schema must have passed {@link
   * #check}.
   */
  static boolean isUsable(Schema.Field field) {
    JsonNode value = Accessor.defaultValue(field);
    Schema type = field.schema();
    return field.hasDefaultValue()
        && type.isValidDefault(value)
        && (type.getType() != Schema.Type.ENUM || type.hasEnumSymbol(value.asText()));
  }

  private boolean fits(Schema type, @Nullable JsonNode value) {
    if (value == null) {
      return false;
    }
    budget.enter();
    boolean fits =
        switch (type.getType()) {
          case ARRAY -> value.isArray() && allFit(type.getElementType(), value);
          case MAP -> value.isObject() && allFit(type.getValueType(), value);
          case UNION -> anyFits(type.getTypes(), value);
          case RECORD -> value.isObject() && fieldsFit(type, value);
          default -> type.isValidDefault(value);
        };
    budget.leave();
    return fits;
  }

  private boolean allFit(Schema type, JsonNode values) {
    for (JsonNode value : values) {
      if (!fits(type, value)) {
        return false;
      }
    }
    return true;
  }

  private boolean anyFits(List<Schema> branches, JsonNode value) {
    for (Schema branch : branches) {
      if (fits(branch, value)) {
        return true;
      }
    }
    return false;
  }

  private boolean fieldsFit(Schema record, JsonNode value) {
    for (Schema.Field field : record.getFields()) {
      JsonNode given = value.get(field.name());
      if (!fits(field.schema(), given == null ? Accessor.defaultValue(field) : given)) {
        return false;
      }
    }
    return true;
  }
}
