package io.barnabas.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Checks the rules that protect data and that protoc enforces but protobuf-java does not. */
final class ProtoRules {
  private static final Set<FieldDescriptor.JavaType> MAP_KEYS =
      EnumSet.of(
          FieldDescriptor.JavaType.INT,
          FieldDescriptor.JavaType.LONG,
          FieldDescriptor.JavaType.BOOLEAN,
          FieldDescriptor.JavaType.STRING);

  private ProtoRules() {}

  static InvalidSchemaException editions() {
    return new InvalidSchemaException(
        "Protobuf editions are not supported: use syntax \"proto2\" or \"proto3\"");
  }

  static InvalidSchemaException group(String name) {
    return new InvalidSchemaException(
        "The field " + name + " is a group, which is not supported: use a nested message");
  }

  /** Unless {@code strict}, checks only the rules that are needed to read data. */
  static void check(FileDescriptor file, boolean strict) throws InvalidSchemaException {
    List<EnumDescriptor> enums = new ArrayList<>(file.getEnumTypes());
    for (Descriptor message : messages(file)) {
      enums.addAll(message.getEnumTypes());
      if (message.toProto().getOptions().getMapEntry()) {
        checkEntry(message);
      }
      if (strict) {
        checkReserved(message);
      }
    }
    for (FieldDescriptor field : fields(file)) {
      checkField(field);
    }
    if (strict) {
      for (EnumDescriptor type : enums) {
        checkEnum(type);
      }
    }
  }

  private static void checkField(FieldDescriptor field) throws InvalidSchemaException {
    if (field.getType() == FieldDescriptor.Type.GROUP) {
      throw group(field.getFullName());
    }
    String name = field.getFullName();
    refuse(
        field.getNumber() > ProtoText.MAX_FIELD_NUMBER,
        name,
        "has a number above " + ProtoText.MAX_FIELD_NUMBER);
    refuse(
        field.getContainingOneof() != null && (field.isRepeated() || field.isRequired()),
        name,
        "is in a oneof, so it cannot be repeated or required");
  }

  private static void checkEntry(Descriptor entry) throws InvalidSchemaException {
    FieldDescriptor key = entry.findFieldByNumber(1);
    FieldDescriptor value = entry.findFieldByNumber(2);
    boolean valid =
        entry.getFields().size() == 2
            && key != null
            && value != null
            && !key.isRepeated()
            && !value.isRepeated()
            && MAP_KEYS.contains(key.getJavaType());
    refuse(
        !valid,
        entry.getFullName(),
        "is a map's entry, so it needs one integer, bool or string key and one value");
  }

  private static void checkReserved(Descriptor message) throws InvalidSchemaException {
    NavigableMap<Integer, FieldDescriptor> numbers = new TreeMap<>();
    Set<String> names = new HashSet<>(message.toProto().getReservedNameList());
    for (FieldDescriptor field : message.getFields()) {
      numbers.put(field.getNumber(), field);
      refuse(names.contains(field.getName()), field.getFullName(), "has a reserved name");
    }
    for (var range : message.toProto().getReservedRangeList()) {
      refuse(
          range.getStart() < 1 || range.getEnd() <= range.getStart(),
          message.getFullName(),
          "has an invalid reserved range");
      Map.Entry<Integer, FieldDescriptor> next = numbers.ceilingEntry(range.getStart());
      if (next != null) {
        refuse(
            next.getKey() < range.getEnd(), next.getValue().getFullName(), "has a reserved number");
      }
    }
  }

  private static void checkEnum(EnumDescriptor type) throws InvalidSchemaException {
    Set<String> names = new HashSet<>(type.toProto().getReservedNameList());
    NavigableMap<Integer, EnumValueDescriptor> numbers = new TreeMap<>();
    for (EnumValueDescriptor value : type.getValues()) {
      numbers.put(value.getNumber(), value);
      refuse(names.contains(value.getName()), value.getFullName(), "has a reserved name");
    }
    for (var range : type.toProto().getReservedRangeList()) {
      Map.Entry<Integer, EnumValueDescriptor> next = numbers.ceilingEntry(range.getStart());
      if (next != null) {
        refuse(
            next.getKey() <= range.getEnd(),
            next.getValue().getFullName(),
            "has a reserved number");
      }
    }
  }

  private static void refuse(boolean broken, String name, String problem)
      throws InvalidSchemaException {
    if (broken) {
      throw new InvalidSchemaException("Invalid Protobuf schema: " + name + " " + problem);
    }
  }

  /** All messages of the file, including nested ones. */
  static List<Descriptor> messages(FileDescriptor file) {
    List<Descriptor> messages = new ArrayList<>(file.getMessageTypes());
    for (int i = 0; i < messages.size(); i++) {
      messages.addAll(messages.get(i).getNestedTypes());
    }
    return messages;
  }

  /** The fields of all messages, and all extensions. */
  static List<FieldDescriptor> fields(FileDescriptor file) {
    List<FieldDescriptor> fields = extensions(file);
    messages(file).forEach(message -> fields.addAll(message.getFields()));
    return fields;
  }

  /** All extensions of the file, including those declared inside messages. */
  static List<FieldDescriptor> extensions(FileDescriptor file) {
    List<FieldDescriptor> extensions = new ArrayList<>(file.getExtensions());
    messages(file).forEach(message -> extensions.addAll(message.getExtensions()));
    return extensions;
  }
}
