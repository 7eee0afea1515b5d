package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import io.barnabas.property.Draw;
import java.util.List;
import java.util.stream.IntStream;

/** Generates Protobuf files, and data for them. */
final class ProtobufSamples {
  private static final String[][] TYPES = {
    {"int32", "int64", "uint32", "uint64", "bool", "E"},
    {"sint32", "sint64", "int32"},
    {"fixed32", "sfixed32", "float"},
    {"fixed64", "sfixed64", "double"},
    {"string", "bytes"},
    {"Leaf"}
  };

  private ProtobufSamples() {}

  static String schema(Evolution choices) {
    boolean proto3 = choices.chance("syntax", 0.5);
    return "syntax = 'proto%d'; package p; enum E { A = 0; %s } message Root { %s } message Leaf { %s }"
        .formatted(
            proto3 ? 3 : 2,
            choices.oneOf("values", "", "B = 1;", "C = 2; B = 1;"),
            fields(choices, "Root", proto3),
            fields(choices, "Leaf", proto3));
  }

  private static String fields(Evolution choices, String message, boolean proto3) {
    StringBuilder plain = new StringBuilder();
    StringBuilder oneof = new StringBuilder();
    for (int number : List.of(3, 1, 4, 2)) {
      String at = message + number;
      String[] family =
          TYPES[choices.at(at + "family").index(TYPES.length - (message.equals("Leaf") ? 1 : 0))];
      String type = choices.oneOf(at + "type", family);
      String rest = " " + choices.oneOf(at + "name", "f", "my_g") + number + " = " + number + "; ";
      switch (choices.oneOf(
          at + "label",
          "absent",
          "plain",
          "plain",
          "strict",
          "repeated",
          "map",
          "oneof",
          "oneof")) {
        case "plain" -> plain.append(proto3 ? "" : "optional ").append(type).append(rest);
        case "strict" -> plain.append(proto3 ? "optional " : "required ").append(type).append(rest);
        case "repeated" -> plain.append("repeated ").append(type).append(rest);
        case "map" -> plain.append("map<string, ").append(type).append(">").append(rest);
        case "oneof" -> oneof.append(type).append(rest);
        default -> plain.append("reserved ").append(number).append("; ");
      }
    }
    return plain + (oneof.isEmpty() ? "" : "oneof choice { " + oneof + "}");
  }

  static DynamicMessage message(Descriptor type, Draw draw) {
    DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
    for (FieldDescriptor field : type.getFields()) {
      if (field.isRepeated()) {
        draw.list(0, 2, () -> value(field, draw))
            .forEach(value -> message.addRepeatedField(field, value));
      } else if (field.isRequired() || type.getOptions().getMapEntry() || draw.chance(0.7)) {
        message.setField(field, value(field, draw));
      }
    }
    return message.build();
  }

  /** Bytes are UTF-8, which is Protobuf's condition for reading them as a string. */
  private static Object value(FieldDescriptor field, Draw draw) {
    return switch (field.getJavaType()) {
      case INT -> draw.anyInt();
      case LONG -> draw.anyLong();
      case FLOAT -> draw.anyInt() / 3f;
      case DOUBLE -> draw.anyLong() / 3d;
      case BOOLEAN -> draw.anyBoolean();
      case STRING -> draw.text(5);
      case BYTE_STRING -> ByteString.copyFromUtf8(draw.text(5));
      case ENUM -> draw.oneOf(field.getEnumType().getValues());
      case MESSAGE -> message(field.getMessageType(), draw);
    };
  }

  /**
   * Successful parsing proves little, because a field with a different wire type silently becomes
   * an unknown field.
   */
  static void assertNothingLost(DynamicMessage read, DynamicMessage written) {
    written
        .getAllFields()
        .forEach(
            (field, value) -> {
              FieldDescriptor own =
                  read.getDescriptorForType().findFieldByNumber(field.getNumber());
              if (own == null || own.legacyEnumFieldTreatedAsClosed()) {
                return;
              }
              assertThat(read.getUnknownFields().hasField(field.getNumber()))
                  .as("%s is unknown", own)
                  .isFalse();
              if (own.isRepeated()) {
                assertThat(read.getRepeatedFieldCount(own))
                    .as("%s", own)
                    .isEqualTo(value instanceof List<?> list ? list.size() : 1);
              } else if (own.hasPresence()) {
                assertThat(read.hasField(own)).as("%s is set", own).isTrue();
              }
              if (own.isRepeated() == field.isRepeated()) {
                List<?> ours =
                    own.isRepeated() ? (List<?>) read.getField(own) : List.of(read.getField(own));
                List<?> theirs = value instanceof List<?> list ? list : List.of(value);
                IntStream.range(0, ours.size())
                    .forEach(i -> assertSameValue(ours.get(i), theirs.get(i)));
              }
            });
  }

  private static void assertSameValue(Object read, Object written) {
    if (read instanceof DynamicMessage message) {
      assertNothingLost(message, (DynamicMessage) written);
    } else if (read instanceof Number number
        && written instanceof Number other
        && Math.abs(other.doubleValue()) < 1 << 30) {
      assertThat(number.intValue()).isEqualTo(other.intValue());
    }
  }
}
