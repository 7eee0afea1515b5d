package io.barnabas.schema.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The messages of {@code google.protobuf} that have a JSON form of their own. */
public final class WellKnownTypes {
  public static final String TYPE = "@type";
  static final String ANY = "google.protobuf.Any";

  private static final Set<String> WRAPPERS =
      Set.of(
          "DoubleValue",
          "FloatValue",
          "Int64Value",
          "UInt64Value",
          "Int32Value",
          "UInt32Value",
          "BoolValue",
          "StringValue",
          "BytesValue");
  private static final Set<String> OTHERS =
      Set.of("Any", "Timestamp", "Duration", "FieldMask", "Struct", "ListValue", "Value");
  private static final Pattern DURATION = Pattern.compile("-?\\d{1,12}(\\.\\d{1,9})?s");
  private static final Pattern CAPITAL = Pattern.compile("[A-Z]");
  private static final long MAX_DURATION_SECONDS = 315_576_000_000L;

  private WellKnownTypes() {}

  private static String nameOf(Descriptor type) {
    return type.getFullName().equals("google.protobuf." + type.getName()) ? type.getName() : "";
  }

  /**
   * Converts a well-known type's special JSON form to an object with the message's fields; empty
   * for other types.
   */
  static Optional<JsonNode> asFields(Descriptor type, JsonNode value) throws EncodingException {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    return Optional.ofNullable(
        switch (nameOf(type)) {
          case "Timestamp" -> value.isObject() ? null : timestamp(fields, value);
          case "Duration" -> value.isObject() ? null : duration(fields, value);
          case "FieldMask" -> value.isObject() ? null : mask(fields, value);
          case "Struct" -> fields.set("fields", value);
          case "ListValue" -> fields.set("values", value);
          case "Value" -> fields.set(kindOf(value), value);
          case String name -> WRAPPERS.contains(name) ? fields.set("value", value) : null;
        });
  }

  /** Whether the type's JSON stands under {@code value} when {@code @type} is beside it. */
  public static boolean hasOwnForm(Descriptor type) {
    return WRAPPERS.contains(nameOf(type)) || OTHERS.contains(nameOf(type));
  }

  /** Whether a type's special text gives this message back; if not, its fields are shown. */
  public static boolean isExact(Message message, String text) {
    try {
      return new ProtobufReader(Map.of(), new EncodingBudget(Long.MAX_VALUE))
          .read(message.getDescriptorForType(), TextNode.valueOf(text), 0)
          .equals(message);
    } catch (EncodingException _) {
      return false;
    }
  }

  static JsonNode contentOfAny(Descriptor type, JsonNode any) throws EncodingException {
    if (hasOwnForm(type)) {
      Scalars.require(any.has("value") && any.size() == 2, "the fields @type and value", any);
      return any.path("value");
    }
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    any.properties().forEach(it -> fields.set(it.getKey(), it.getValue()));
    return fields.without(TYPE);
  }

  /** Whether JSON null is a real value for this field. For other fields, null means unset. */
  static boolean holdsNull(FieldDescriptor field) {
    return !field.isRepeated()
        && ((field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && nameOf(field.getMessageType()).equals("Value"))
            || (field.getJavaType() == FieldDescriptor.JavaType.ENUM
                && field.getEnumType().getFullName().equals("google.protobuf.NullValue")));
  }

  private static String kindOf(JsonNode value) {
    return switch (value.getNodeType()) {
      case NUMBER -> "number_value";
      case STRING -> "string_value";
      case BOOLEAN -> "bool_value";
      case OBJECT -> "struct_value";
      case ARRAY -> "list_value";
      case NULL, MISSING, BINARY, POJO -> "null_value";
    };
  }

  private static JsonNode timestamp(ObjectNode fields, JsonNode value) throws EncodingException {
    try {
      OffsetDateTime time = OffsetDateTime.parse(value.asText());
      Scalars.require(
          time.getYear() >= 1 && time.getYear() <= 9999, "a year from 1 to 9999", value);
      return fields.put("seconds", time.toEpochSecond()).put("nanos", time.getNano());
    } catch (DateTimeParseException e) {
      throw EncodingException.expected("a time such as 2030-01-31T12:00:00Z", value);
    }
  }

  private static JsonNode duration(ObjectNode fields, JsonNode value) throws EncodingException {
    String text = value.asText();
    Scalars.require(DURATION.matcher(text).matches(), "a duration such as 1.5s", value);
    BigDecimal seconds = new BigDecimal(text.substring(0, text.length() - 1));
    Scalars.require(
        seconds.abs().longValue() <= MAX_DURATION_SECONDS, "10,000 years at most", value);
    return fields
        .put("seconds", seconds.longValue())
        .put("nanos", seconds.remainder(BigDecimal.ONE).movePointRight(9).intValue());
  }

  private static JsonNode mask(ObjectNode fields, JsonNode value) throws EncodingException {
    ArrayNode paths = fields.putArray("paths");
    for (String path : Scalars.text(value).split(",", -1)) {
      if (!path.isEmpty()) {
        paths.add(CAPITAL.matcher(path).replaceAll("_$0").toLowerCase(Locale.ROOT));
      }
    }
    return fields;
  }
}
