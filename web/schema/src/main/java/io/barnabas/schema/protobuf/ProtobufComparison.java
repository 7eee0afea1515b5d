package io.barnabas.schema.protobuf;

import static io.barnabas.schema.protobuf.MapEntries.isEntry;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.barnabas.schema.limit.Budget;
import io.barnabas.schema.limit.Reasons;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks Protobuf's rules for updating a message, and the extra rules of Confluent's registry.
 * Under those, package and message names must not change, and a oneof's fields can only be removed
 * together. A required field must not be removed, and a required numeric field must not become
 * optional.
 */
public final class ProtobufComparison {
  private record Pair(Descriptor reader, Descriptor writer) {}

  private final Budget budget = new Budget(5_000_000, 0);
  private final Reasons reasons = new Reasons();
  private final Set<Pair> seen = new HashSet<>();
  private final Queue<Pair> open = new ArrayDeque<>();

  private ProtobufComparison() {}

  public static List<String> whyCannotRead(FileDescriptor reader, FileDescriptor writer) {
    if (!reader.getPackage().equals(writer.getPackage())) {
      return List.of(
          "The reader's package is \"%s\", the writer's \"%s\" (PACKAGE_CHANGED)"
              .formatted(reader.getPackage(), writer.getPackage()));
    }
    ProtobufComparison comparison = new ProtobufComparison();
    try {
      comparison.files(reader, writer);
    } catch (Budget.Exceeded e) {
      comparison.reasons.gaveUp(e);
    }
    return comparison.reasons.list();
  }

  private void files(FileDescriptor reader, FileDescriptor writer) {
    Map<String, Descriptor> messages = new HashMap<>();
    ProtoRules.messages(reader).forEach(message -> messages.put(message.getFullName(), message));
    for (Descriptor written : ProtoRules.messages(writer)) {
      Descriptor read = messages.get(written.getFullName());
      if (isEntry(written)) {
        continue;
      }
      if (read == null) {
        reasons.add(written.getFullName(), "the reader lacks this message (MESSAGE_REMOVED)");
      } else {
        expect(read, written);
      }
    }
    extensions(reader, writer);
    while (!open.isEmpty() && !reasons.isFull()) {
      Pair pair = open.remove();
      messages(pair.reader(), pair.writer());
    }
  }

  /**
   * Compares extensions with ordinary fields too: they are the same on the wire, and a field may
   * have become an extension.
   */
  private void extensions(FileDescriptor reader, FileDescriptor writer) {
    Map<String, FieldDescriptor> written = new HashMap<>();
    ProtoRules.fields(writer).forEach(field -> written.put(slot(field), field));
    for (FieldDescriptor field : ProtoRules.fields(reader)) {
      FieldDescriptor other = written.get(slot(field));
      if (other != null && (field.isExtension() || other.isExtension())) {
        fields(field, other);
      }
    }
  }

  private void expect(Descriptor reader, Descriptor writer) {
    Pair pair = new Pair(reader, writer);
    if (!reader.equals(writer) && seen.add(pair)) {
      open.add(pair);
    }
  }

  private void messages(Descriptor reader, Descriptor writer) {
    budget.spend(25L + reader.getFields().size() + writer.getFields().size());
    for (FieldDescriptor field : reader.getFields()) {
      FieldDescriptor written = writer.findFieldByNumber(field.getNumber());
      if (field.isRequired() && (written == null || !written.isRequired())) {
        refuse(field, "the reader requires it, and the writer may omit it (REQUIRED_FIELD_ADDED)");
      }
      if (written != null) {
        fields(field, written);
      }
    }
    reader.getRealOneofs().forEach(oneof -> oneof(oneof, writer));
    Set<String> oneofs =
        reader.getRealOneofs().stream().map(OneofDescriptor::getName).collect(Collectors.toSet());
    for (FieldDescriptor field : writer.getFields()) {
      if (field.isRequired() && reader.findFieldByNumber(field.getNumber()) == null) {
        refuse(field, "the writer requires it, and the reader lacks it (REQUIRED_FIELD_REMOVED)");
      }
    }
    for (OneofDescriptor oneof : writer.getRealOneofs()) {
      List<FieldDescriptor> lost =
          oneof.getFields().stream()
              .filter(field -> reader.findFieldByNumber(field.getNumber()) == null)
              .toList();
      if (oneofs.contains(oneof.getName()) || lost.size() < oneof.getFieldCount()) {
        for (FieldDescriptor field : lost) {
          refuse(
              field,
              "the reader lacks this field of the oneof "
                  + oneof.getName()
                  + " (ONEOF_FIELD_REMOVED)");
        }
      }
    }
  }

  /** A reader keeps only the last field of a oneof, so the writer must never set two. */
  private void oneof(OneofDescriptor oneof, Descriptor writer) {
    List<FieldDescriptor> written =
        oneof.getFields().stream()
            .map(field -> writer.findFieldByNumber(field.getNumber()))
            .filter(Objects::nonNull)
            .toList();
    for (int i = 1; i < written.size(); i++) {
      OneofDescriptor own = written.get(i).getRealContainingOneof();
      if (own == null || !own.equals(written.getFirst().getRealContainingOneof())) {
        refuse(
            written.get(i),
            "the writer may set it together with %s, but the reader has both in the oneof %s (MULTIPLE_FIELDS_MOVED_TO_ONEOF)"
                .formatted(written.getFirst().getName(), oneof.getName()));
      }
    }
  }

  private void fields(FieldDescriptor reader, FieldDescriptor writer) {
    if (encoding(reader.getType()) != encoding(writer.getType())) {
      mismatch(
          reader,
          writer,
          reader.getType() == FieldDescriptor.Type.MESSAGE
                  || writer.getType() == FieldDescriptor.Type.MESSAGE
              ? "FIELD_KIND_CHANGED"
              : "FIELD_SCALAR_KIND_CHANGED");
    } else if (reader.getType() == FieldDescriptor.Type.MESSAGE) {
      Descriptor read = reader.getMessageType();
      Descriptor written = writer.getMessageType();
      if (isEntry(read) || isEntry(written) || read.getFullName().equals(written.getFullName())) {
        expect(read, written);
      } else {
        mismatch(reader, writer, "FIELD_NAMED_TYPE_CHANGED");
      }
    } else if (reader.isRepeated() != writer.isRepeated()
        && (writer.isRepeated() || writer.hasPresence())
        && encoding(reader.getType()) != FieldDescriptor.Type.BYTES) {
      refuse(
          reader,
          "a numeric field cannot change between repeated and singular (FIELD_NUMERIC_LABEL_CHANGED)");
    } else if (writer.isRequired()
        && !reader.isRequired()
        && reader.hasPresence()
        && reader.getRealContainingOneof() == null
        && encoding(reader.getType()) != FieldDescriptor.Type.BYTES) {
      refuse(
          reader, "a required numeric field cannot become optional (FIELD_NUMERIC_LABEL_CHANGED)");
    } else if (reader.isRequired()
        && reader.getType() == FieldDescriptor.Type.ENUM
        && !knowsAllValues(reader, writer)) {
      refuse(
          reader,
          "the reader requires it, and does not know all values that the writer may give it");
    }
  }

  /** Proto2 drops an unknown enum value, and then fails because the required field is missing. */
  private boolean knowsAllValues(FieldDescriptor reader, FieldDescriptor writer) {
    if (!reader.legacyEnumFieldTreatedAsClosed()) {
      return true;
    }
    if (writer.getType() != FieldDescriptor.Type.ENUM || !writer.legacyEnumFieldTreatedAsClosed()) {
      return false;
    }
    List<EnumValueDescriptor> values = writer.getEnumType().getValues();
    budget.spend(values.size());
    return values.stream()
        .allMatch(value -> reader.getEnumType().findValueByNumber(value.getNumber()) != null);
  }

  /** Maps each group of wire-compatible types to one representative. */
  private static FieldDescriptor.Type encoding(FieldDescriptor.Type type) {
    return switch (type) {
      case INT32, UINT32, INT64, UINT64, BOOL, ENUM -> FieldDescriptor.Type.INT64;
      case SINT32, SINT64 -> FieldDescriptor.Type.SINT64;
      case FIXED32, SFIXED32 -> FieldDescriptor.Type.FIXED32;
      case FIXED64, SFIXED64 -> FieldDescriptor.Type.FIXED64;
      case STRING, BYTES -> FieldDescriptor.Type.BYTES;
      case FLOAT, DOUBLE, MESSAGE, GROUP -> type;
    };
  }

  private static String slot(FieldDescriptor field) {
    return field.getContainingType().getFullName() + "#" + field.getNumber();
  }

  private void mismatch(FieldDescriptor reader, FieldDescriptor writer, String code) {
    refuse(
        reader,
        "the reader's %s cannot take the writer's %s (%s)"
            .formatted(ProtoPrinter.typeName(reader), ProtoPrinter.typeName(writer), code));
  }

  private void refuse(FieldDescriptor field, String why) {
    reasons.add(field.getFullName() + " (field " + field.getNumber() + ")", why);
  }
}
