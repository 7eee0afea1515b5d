package io.barnabas.schema.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;

/**
 * Writes an Avro value as JSON. The value must have passed {@link AvroSizeCheck}, because its
 * lengths are trusted.
 */
record AvroJson(BinaryDecoder in, JsonGenerator out) {
  void write(Schema schema) throws IOException {
    switch (schema.getType()) {
      case RECORD -> {
        out.writeStartObject();
        for (Schema.Field field : schema.getFields()) {
          out.writeFieldName(field.name());
          write(field.schema());
        }
        out.writeEndObject();
      }
      case ARRAY -> writeArray(schema.getElementType());
      case MAP -> writeMap(schema.getValueType());
      case UNION -> write(schema.getTypes().get(in.readIndex()));
      case ENUM -> out.writeString(schema.getEnumSymbols().get(in.readEnum()));
      case STRING -> out.writeString(text());
      case BYTES -> AvroLogicalTypes.write(schema, bytes(in.readInt()), out);
      case FIXED -> AvroLogicalTypes.write(schema, bytes(schema.getFixedSize()), out);
      case INT -> AvroLogicalTypes.write(schema, in.readInt(), out);
      case LONG -> AvroLogicalTypes.write(schema, in.readLong(), out);
      case FLOAT -> out.writeNumber(in.readFloat());
      case DOUBLE -> out.writeNumber(in.readDouble());
      case BOOLEAN -> out.writeBoolean(truth());
      case NULL -> out.writeNull();
    }
  }

  private void writeArray(Schema element) throws IOException {
    out.writeStartArray();
    for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
      for (long i = 0; i < count; i++) {
        write(element);
      }
    }
    out.writeEndArray();
  }

  private void writeMap(Schema value) throws IOException {
    out.writeStartObject();
    for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
      for (long i = 0; i < count; i++) {
        out.writeFieldName(text());
        write(value);
      }
    }
    out.writeEndObject();
  }

  private boolean truth() throws IOException {
    byte value = bytes(1)[0];
    if (value != 0 && value != 1) {
      throw new IOException(value + " is not a boolean");
    }
    return value == 1;
  }

  private String text() throws IOException {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes(in.readInt()))).toString();
    } catch (CharacterCodingException e) {
      throw new IOException("a string is not UTF-8", e);
    }
  }

  private byte[] bytes(int length) throws IOException {
    byte[] bytes = new byte[length];
    in.readFixed(bytes);
    return bytes;
  }
}
