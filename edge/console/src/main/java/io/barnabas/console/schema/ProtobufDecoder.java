package io.barnabas.console.schema;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.barnabas.console.web.Json;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads values by a Protobuf message, with or without the number of a registry before them. Fields
 * are named as in the schema.
 */
final class ProtobufDecoder implements ValueDecoder {
  private final Descriptor type;

  /**
   * Reads the schema, as {@code protoc --include_imports --descriptor_set_out} writes it.
   *
   * @param message its full name; empty where there is only one
   * @throws IOException if the schema is none, or has no such message
   */
  ProtobufDecoder(byte[] schema, String message) throws IOException {
    List<Descriptor> types = new ArrayList<>();
    Map<String, FileDescriptor> files = new LinkedHashMap<>();
    try {
      for (FileDescriptorProto file : FileDescriptorSet.parseFrom(schema).getFileList()) {
        FileDescriptor[] imports =
            files.entrySet().stream()
                .filter(known -> file.getDependencyList().contains(known.getKey()))
                .map(Map.Entry::getValue)
                .toArray(FileDescriptor[]::new);
        FileDescriptor built = FileDescriptor.buildFrom(file, imports);
        files.put(file.getName(), built);
        types.addAll(built.getMessageTypes());
      }
    } catch (DescriptorValidationException e) {
      throw new IOException("this schema is not complete: " + e.getMessage(), e);
    }
    List<Descriptor> wanted =
        types.stream()
            .filter(known -> message.isEmpty() || known.getFullName().equals(message))
            .toList();
    if (wanted.size() != 1) {
      throw new IOException(
          "name one of its messages: "
              + String.join(", ", types.stream().map(Descriptor::getFullName).toList()));
    }
    this.type = wanted.getFirst();
  }

  @Override
  public byte[] jsonOf(ByteBuffer value) throws IOException {
    new ProtobufSizeCheck(open(value), new DecodedSize()).walk(type, 0);
    return Json.bytes(fieldsOf(DynamicMessage.parseFrom(type, open(value))));
  }

  private static CodedInputStream open(ByteBuffer value) throws IOException {
    // No Protobuf message begins with a zero: there is no field of that number.
    boolean isFramed = Framing.isOn(value);
    CodedInputStream input =
        CodedInputStream.newInstance(isFramed ? Framing.without(value) : value.duplicate());
    if (isFramed) {
      for (int left = input.readSInt32(); left > 0; left--) {
        input.readSInt32(); // the way to the message within its file
      }
    }
    return input;
  }

  private static Map<String, Object> fieldsOf(Message message) {
    Map<String, Object> fields = new LinkedHashMap<>();
    message
        .getAllFields()
        .forEach((field, value) -> fields.put(field.getName(), valueOf(field, value)));
    message
        .getUnknownFields()
        .asMap()
        .keySet()
        .forEach(number -> fields.put(number.toString(), "not in the schema"));
    return fields;
  }

  private static Object valueOf(FieldDescriptor field, Object value) {
    if (field.isMapField()) {
      Map<String, Object> entries = new LinkedHashMap<>();
      for (Object entry : (List<?>) value) {
        Map<String, Object> pair = fieldsOf((Message) entry);
        entries.put(String.valueOf(pair.get("key")), pair.getOrDefault("value", ""));
      }
      return entries;
    }
    return value instanceof List<?> values
        ? values.stream().map(ProtobufDecoder::single).toList()
        : single(value);
  }

  private static Object single(Object value) {
    return switch (value) {
      case Message message -> fieldsOf(message);
      case ByteString bytes -> Base64.getEncoder().encodeToString(bytes.toByteArray());
      case EnumValueDescriptor constant -> constant.getName();
      default -> value;
    };
  }
}
