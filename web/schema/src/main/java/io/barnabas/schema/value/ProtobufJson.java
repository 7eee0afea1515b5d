package io.barnabas.schema.value;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.barnabas.schema.encode.WellKnownTypes;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Converts a Protobuf message to objects for JSON output. It follows Protobuf's JSON mapping,
 * except that field names are unchanged, 64-bit integers stay numbers, and implicit zero values are
 * shown.
 *
 * @param types the message types by full name, for unpacking an {@code Any}
 */
record ProtobufJson(Map<String, Descriptor> types, DecodedSize size) {
  @Nullable Object read(Descriptor type, ByteString bytes, int depth) throws IOException {
    new ProtobufSizeCheck(bytes.newCodedInput(), size).walk(type, depth);
    return of(DynamicMessage.parseFrom(type, bytes), depth);
  }

  private @Nullable Object of(Message message, int depth) throws IOException {
    Descriptor type = message.getDescriptorForType();
    return switch (type.getFile().getPackage().equals("google.protobuf") ? type.getName() : "") {
      case "Timestamp" -> {
        long seconds =
            Math.clamp((long) raw(message, 1), Long.MIN_VALUE >> 10, Long.MAX_VALUE >> 10);
        yield textOrFields(
            message, Instant.ofEpochSecond(seconds, (int) raw(message, 2)).toString(), depth);
      }
      case "Duration" -> {
        BigDecimal seconds =
            BigDecimal.valueOf((long) raw(message, 1))
                .add(BigDecimal.valueOf((int) raw(message, 2), 9));
        yield textOrFields(message, seconds.stripTrailingZeros().toPlainString() + "s", depth);
      }
      case "DoubleValue",
          "FloatValue",
          "Int64Value",
          "UInt64Value",
          "Int32Value",
          "UInt32Value",
          "BoolValue",
          "StringValue",
          "BytesValue",
          "Struct",
          "ListValue" ->
          valueOf(message, type.findFieldByNumber(1), depth);
      case "Value" -> {
        FieldDescriptor kind = message.getOneofFieldDescriptor(type.getOneofs().getFirst());
        yield kind == null ? null : valueOf(message, kind, depth);
      }
      case "FieldMask" ->
          textOrFields(
              message,
              ((List<?>) raw(message, 1))
                  .stream().map(String::valueOf).collect(Collectors.joining(",")),
              depth);
      case "Any" -> unpacked((String) raw(message, 1), (ByteString) raw(message, 2), depth);
      default -> fieldsOf(message, depth);
    };
  }

  private Object textOrFields(Message message, String text, int depth) throws IOException {
    return WellKnownTypes.isExact(message, text) ? text : fieldsOf(message, depth);
  }

  private static Object raw(Message message, int number) {
    return message.getField(message.getDescriptorForType().findFieldByNumber(number));
  }

  private Map<Object, @Nullable Object> unpacked(String url, ByteString bytes, int depth)
      throws IOException {
    Descriptor type = types.get(url.substring(url.lastIndexOf('/') + 1));
    return named(url, type, type == null ? base64(bytes) : read(type, bytes, depth + 1));
  }

  /** Adds a type's name to the JSON of its message. */
  static Map<Object, @Nullable Object> named(
      String name, @Nullable Descriptor type, @Nullable Object content) {
    Map<Object, @Nullable Object> fields = new LinkedHashMap<>(Map.of(WellKnownTypes.TYPE, name));
    if (type != null && !WellKnownTypes.hasOwnForm(type) && content instanceof Map<?, ?> inner) {
      fields.putAll(inner);
    } else {
      fields.put("value", content);
    }
    return fields;
  }

  private Map<String, @Nullable Object> fieldsOf(Message message, int depth) throws IOException {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      boolean isSet =
          field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
      if (!isSet && isImplicit(field)) {
        size.addValues(1, depth);
        size.addText(field.getName().length());
      }
      if (isSet || isImplicit(field)) {
        fields.put(field.getName(), valueOf(message, field, depth));
      }
    }
    message
        .getUnknownFields()
        .asMap()
        .keySet()
        .forEach(number -> fields.put(number.toString(), "not in the schema"));
    return fields;
  }

  /** Whether the field's absence on the wire means zero or empty, rather than unset. */
  private static boolean isImplicit(FieldDescriptor field) {
    String syntax = field.getFile().toProto().getSyntax();
    return !field.hasPresence() && !syntax.isEmpty() && !syntax.equals("proto2");
  }

  private @Nullable Object valueOf(Message message, FieldDescriptor field, int depth)
      throws IOException {
    if (!(message.getField(field) instanceof List<?> values)) {
      return single(field, message.getField(field), depth);
    }
    if (field.isMapField()) {
      Descriptor pair = field.getMessageType();
      Map<String, @Nullable Object> entries = new LinkedHashMap<>();
      for (Object entry : values) {
        entries.put(
            String.valueOf(valueOf((Message) entry, pair.findFieldByNumber(1), depth)),
            valueOf((Message) entry, pair.findFieldByNumber(2), depth));
      }
      return entries;
    }
    List<@Nullable Object> elements = new ArrayList<>();
    for (Object value : values) {
      elements.add(single(field, value, depth));
    }
    return elements;
  }

  private @Nullable Object single(FieldDescriptor field, Object value, int depth)
      throws IOException {
    return switch (field.getType()) {
      case MESSAGE, GROUP -> of((Message) value, depth + 1);
      case BYTES -> base64((ByteString) value);
      case ENUM -> constant((EnumValueDescriptor) value);
      case UINT32, FIXED32 -> Integer.toUnsignedLong((int) value);
      case UINT64, FIXED64 -> new BigInteger(Long.toUnsignedString((long) value));
      default -> value;
    };
  }

  private static @Nullable Object constant(EnumValueDescriptor constant) {
    if (constant.getType().getFullName().equals("google.protobuf.NullValue")) {
      return null;
    }
    boolean isKnown = constant.getType().findValueByNumber(constant.getNumber()) != null;
    return isKnown ? constant.getName() : (Object) constant.getNumber();
  }

  private static String base64(ByteString bytes) {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}
