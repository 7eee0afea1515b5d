package io.barnabas.schema.encode;

import static io.barnabas.schema.encode.Scalars.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a message from Protobuf's JSON mapping. As in protobuf-java, a scalar may be quoted or not.
 *
 * @param types the message types by full name, for packing an {@code Any}
 */
record ProtobufReader(Map<String, Descriptor> types, EncodingBudget budget) {
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d{1,400}(\\.\\d{0,400})?|\\.\\d{1,400})([eE][+-]?\\d{1,4})?");

  Message read(Descriptor type, JsonNode value, int depth) throws EncodingException {
    budget.countValue(depth);
    budget.countSearch(type.toProto().getFieldCount());
    budget.count(type.toProto().getOneofDeclCount()); // each oneof takes memory even if unset
    Optional<JsonNode> plain = WellKnownTypes.asFields(type, value);
    if (type.getFullName().equals(WellKnownTypes.ANY) && !(value.isObject() && value.isEmpty())) {
      return packed(type, value, depth);
    }
    require(plain.orElse(value).isObject(), "an object", value);
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    Set<FieldDescriptor> seen = new HashSet<>();
    for (Map.Entry<String, JsonNode> entry : plain.orElse(value).properties()) {
      try {
        FieldDescriptor field = fieldOf(type, entry.getKey());
        if (!seen.add(field)) {
          throw new EncodingException("given twice");
        }
        set(message, field, entry.getValue(), depth + 1);
      } catch (EncodingException e) {
        throw plain.isPresent() ? e : e.in(entry.getKey());
      }
    }
    return complete(message);
  }

  private Message complete(DynamicMessage.Builder message) throws EncodingException {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (field.isRequired() && !message.hasField(field)) {
        throw new EncodingException("missing, and required").in(field.getName());
      }
    }
    return message.buildPartial();
  }

  private Message packed(Descriptor any, JsonNode value, int depth) throws EncodingException {
    String url = value.path(WellKnownTypes.TYPE).asText();
    Descriptor type = types.get(url.substring(url.lastIndexOf('/') + 1));
    JsonNode encoded = value.path("value");
    if (type != null) {
      Message content = read(type, WellKnownTypes.contentOfAny(type, value), depth + 1);
      budget.count(content.getSerializedSize());
      encoded = TextNode.valueOf(Base64.getEncoder().encodeToString(content.toByteArray()));
    } else if (!value.has(WellKnownTypes.TYPE) || !encoded.isTextual() || value.size() != 2) {
      throw new EncodingException(
              "must name a message of the schema or its imports, or have a value in Base64")
          .in(WellKnownTypes.TYPE);
    }
    // Set the fields with the usual checks, because a schema may declare its own Any with other
    // field types.
    DynamicMessage.Builder message = DynamicMessage.newBuilder(any);
    set(message, fieldOf(any, "type_url"), TextNode.valueOf(url), depth + 1);
    set(message, fieldOf(any, "value"), encoded, depth + 1);
    return message.buildPartial();
  }

  private FieldDescriptor fieldOf(Descriptor type, String name) throws EncodingException {
    FieldDescriptor field = type.findFieldByName(name);
    if (field != null) {
      return field;
    }
    budget.countSearch(type.toProto().getFieldCount());
    return type.getFields().stream()
        .filter(it -> it.getJsonName().equals(name))
        .findFirst()
        .orElseThrow(() -> new EncodingException("not a field of " + type.getFullName()));
  }

  private void set(Message.Builder message, FieldDescriptor field, JsonNode value, int depth)
      throws EncodingException {
    if (value.isNull() && !WellKnownTypes.holdsNull(field)) {
      return;
    }
    OneofDescriptor oneof = field.getContainingOneof();
    if (oneof != null && message.hasOneof(oneof)) {
      throw new EncodingException("another field of the oneof " + oneof.getName() + " is set");
    }
    if (field.isMapField()) {
      addEntries(message, field, value, depth);
    } else if (field.isRepeated()) {
      addElements(message, field, value, depth);
    } else {
      message.setField(field, single(field, value, depth));
    }
  }

  private void addElements(
      Message.Builder message, FieldDescriptor field, JsonNode value, int depth)
      throws EncodingException {
    require(value.isArray(), "an array", value);
    for (int i = 0; i < value.size(); i++) {
      try {
        message.addRepeatedField(field, single(field, value.get(i), depth));
      } catch (EncodingException e) {
        throw e.at(i);
      }
    }
  }

  private void addEntries(Message.Builder message, FieldDescriptor field, JsonNode value, int depth)
      throws EncodingException {
    require(value.isObject(), "an object", value);
    FieldDescriptor keys = field.getMessageType().findFieldByNumber(1);
    FieldDescriptor values = field.getMessageType().findFieldByNumber(2);
    for (Map.Entry<String, JsonNode> entry : value.properties()) {
      JsonNode key = TextNode.valueOf(entry.getKey());
      try {
        message.addRepeatedField(
            field,
            DynamicMessage.newBuilder(field.getMessageType())
                .setField(keys, single(keys, key, depth))
                .setField(values, single(values, entry.getValue(), depth))
                .buildPartial());
      } catch (EncodingException e) {
        throw e.in(entry.getKey());
      }
    }
  }

  private Object single(FieldDescriptor field, JsonNode value, int depth) throws EncodingException {
    return switch (field.getType()) {
      case MESSAGE, GROUP -> read(field.getMessageType(), value, depth);
      case INT32, SINT32, SFIXED32 -> (Object) (int) Scalars.signed(unquoted(value), Integer.SIZE);
      case UINT32, FIXED32 -> (Object) (int) Scalars.unsigned(unquoted(value), Integer.SIZE);
      case INT64, SINT64, SFIXED64 -> (Object) Scalars.signed(unquoted(value), Long.SIZE);
      case UINT64, FIXED64 -> (Object) Scalars.unsigned(unquoted(value), Long.SIZE);
      case FLOAT -> (Object) Scalars.asFloat(unquoted(value));
      case DOUBLE -> (Object) Scalars.asDouble(unquoted(value));
      case BOOL -> (Object) Scalars.truth(unquoted(value));
      case STRING -> value.isNumber() || value.isBoolean() ? value.asText() : Scalars.text(value);
      case BYTES -> ByteString.copyFrom(Scalars.base64(value));
      case ENUM -> constant(field.getEnumType(), value);
    };
  }

  private static JsonNode unquoted(JsonNode value) {
    if (value.isTextual() && Set.of("true", "false").contains(value.textValue())) {
      return BooleanNode.valueOf(value.asBoolean());
    }
    return value.isTextual() && NUMBER.matcher(value.textValue()).matches()
        ? new DecimalNode(new BigDecimal(value.textValue()))
        : value;
  }

  private static EnumValueDescriptor constant(EnumDescriptor type, JsonNode value)
      throws EncodingException {
    EnumValueDescriptor constant;
    if (unquoted(value).isNumber()) {
      int number = (int) Scalars.signed(unquoted(value), Integer.SIZE);
      constant =
          type.isClosed()
              ? type.findValueByNumber(number)
              : type.findValueByNumberCreatingIfUnknown(number);
    } else {
      constant = type.findValueByName(value.isNull() ? "NULL_VALUE" : value.asText());
    }
    if (constant == null) {
      throw EncodingException.expected("a constant of " + type.getFullName(), value);
    }
    return constant;
  }
}
