package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Reads the keywords that have no subschemas. */
final class Assertions {
  /** Limited because arithmetic on a number takes memory in proportion to its exponent. */
  private static final int MAX_EXPONENT = 400;

  private static final int MAX_DIGITS = 400;
  static final String NUMBER_LIMIT =
      "the limit of " + MAX_DIGITS + " digits and an exponent of " + MAX_EXPONENT;

  private Assertions() {}

  /** Adds a keyword of {@code schema} to the rule, unless it is unknown or an annotation. */
  static void read(Rule rule, JsonNode schema, String keyword) throws InvalidSchemaException {
    JsonNode value = schema.path(keyword);
    switch (keyword) {
      case "type" -> type(rule, value);
      case "const" -> set(rule, keyword, value, true, "");
      case "enum" -> set(rule, keyword, value, value.isArray(), "an array");
      case "uniqueItems" -> set(rule, keyword, value, value.isBoolean(), "true or false");
      case "required" -> set(rule, keyword, value, isNames(value), "an array of strings");
      case "pattern" -> set(rule, keyword, value, value.isTextual(), "a string");
      case "multipleOf" ->
          set(
              rule,
              keyword,
              value,
              value.isNumber() && value.decimalValue().signum() > 0,
              "a positive number");
      case "minimum" -> bound(rule, schema, keyword, "exclusiveMinimum");
      case "maximum" -> bound(rule, schema, keyword, "exclusiveMaximum");
      case "exclusiveMinimum", "exclusiveMaximum" -> {
        if (!value.isBoolean()) {
          set(rule, keyword, value, value.isNumber(), "a number");
        }
      }
      case "minLength",
          "maxLength",
          "minItems",
          "maxItems",
          "minProperties",
          "maxProperties",
          "minContains",
          "maxContains" ->
          count(rule, keyword, value);
      default -> {}
    }
  }

  static void dependentRequired(Rule rule, String name, JsonNode names)
      throws InvalidSchemaException {
    if (!isNames(names)) {
      throw invalid(rule, "dependentRequired/" + name, "an array of strings");
    }
    rule.assertions.withObjectProperty("dependentRequired").set(name, names);
  }

  private static void type(Rule rule, JsonNode value) throws InvalidSchemaException {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    for (JsonNode name : value.isArray() ? value : List.of(value)) {
      Set<Kind> named = Kind.named(name.isTextual() ? name.asText() : "");
      if (named.isEmpty()) {
        throw invalid(
            rule, "type", "null, boolean, integer, number, string, array or object, not " + name);
      }
      kinds.addAll(named);
    }
    rule.kinds.retainAll(kinds);
  }

  /** Draft 4 makes a bound exclusive by a flag beside it. */
  private static void bound(Rule rule, JsonNode schema, String keyword, String exclusive)
      throws InvalidSchemaException {
    JsonNode value = schema.path(keyword);
    set(
        rule,
        schema.path(exclusive).booleanValue() ? exclusive : keyword,
        value,
        value.isNumber(),
        "a number");
  }

  private static void count(Rule rule, String keyword, JsonNode value)
      throws InvalidSchemaException {
    set(
        rule,
        keyword,
        value,
        value.isNumber() && value.decimalValue().signum() >= 0 && value.canConvertToExactIntegral(),
        "an integer of 0 or more");
    rule.assertions.put(keyword, value.canConvertToInt() ? value.intValue() : Integer.MAX_VALUE);
  }

  private static void set(Rule rule, String keyword, JsonNode value, boolean valid, String expected)
      throws InvalidSchemaException {
    if (!valid) {
      throw invalid(rule, keyword, expected);
    }
    if (!isTame(value)) {
      throw invalid(rule, keyword, "within " + NUMBER_LIMIT);
    }
    rule.assertions.set(keyword, value);
  }

  /** Whether all numbers in a value are finite, and within the limits. */
  static boolean isTame(JsonNode value) {
    for (JsonNode part : value) {
      if (!isTame(part)) {
        return false;
      }
    }
    if (value.isBigDecimal() || value.isBigInteger()) {
      return Math.abs((long) value.decimalValue().scale()) <= MAX_EXPONENT
          && value.decimalValue().precision() <= MAX_DIGITS;
    }
    return !value.isFloatingPointNumber() || Double.isFinite(value.doubleValue());
  }

  private static boolean isNames(JsonNode value) {
    return value.isArray() && value.valueStream().allMatch(JsonNode::isTextual);
  }

  static InvalidSchemaException invalid(Rule rule, String keyword, String expected) {
    return new InvalidSchemaException(
        "Invalid JSON schema: " + rule.location + "/" + keyword + " must be " + expected);
  }
}
