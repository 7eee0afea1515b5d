package io.barnabas.schema.value;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Walks a Protobuf message without building it, and rejects it if its {@link DecodedSize} is too
 * large.
 */
record ProtobufSizeCheck(CodedInputStream in, DecodedSize size) {
  /** The type is null within a group that the schema does not know. */
  void walk(@Nullable Descriptor type, int depth) throws IOException {
    size.addValues(1 + (type == null ? 0 : type.toProto().getOneofDeclCount() / 16), depth);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      FieldDescriptor field =
          type == null ? null : type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      size.addValues(field == null ? 3 : 1, depth);
      size.addText(field == null ? 0 : field.getName().length());
      switch (WireFormat.getTagWireType(tag)) {
        case WireFormat.WIRETYPE_END_GROUP -> {
          return;
        }
        case WireFormat.WIRETYPE_START_GROUP -> walk(messageTypeOf(field), depth + 1);
        case WireFormat.WIRETYPE_LENGTH_DELIMITED -> walkDelimited(field, depth + 1);
        default -> skipScalar(field, tag);
      }
    }
  }

  private void walkDelimited(@Nullable FieldDescriptor field, int depth) throws IOException {
    int outer = in.pushLimit(in.readRawVarint32());
    if (messageTypeOf(field) != null) {
      walk(messageTypeOf(field), depth);
    } else if (field != null && field.isPackable()) {
      while (!in.isAtEnd()) {
        size.addValues(1, depth);
        skipScalar(field, field.getLiteType().getWireType());
      }
    }
    size.addText(in.getBytesUntilLimit());
    in.skipRawBytes(in.getBytesUntilLimit());
    in.popLimit(outer);
  }

  private void skipScalar(@Nullable FieldDescriptor field, int tag) throws IOException {
    if (field != null
        && field.getType() == FieldDescriptor.Type.ENUM
        && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT) {
      EnumValueDescriptor known = field.getEnumType().findValueByNumber(in.readEnum());
      size.addText((known == null ? field.getEnumType().getFullName() : known.getName()).length());
    } else {
      in.skipField(tag);
    }
  }

  private static @Nullable Descriptor messageTypeOf(@Nullable FieldDescriptor field) {
    return field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
        ? field.getMessageType()
        : null;
  }
}
