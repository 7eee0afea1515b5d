package io.barnabas.schema.value;

import java.io.IOException;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;

/**
 * Walks an Avro value without building it, and rejects it if its {@link DecodedSize} is too large.
 */
record AvroSizeCheck(BinaryDecoder in, DecodedSize size) {
  void walk(Schema schema, int depth) throws IOException {
    size.addValues(1, depth);
    switch (schema.getType()) {
      case RECORD -> {
        for (Schema.Field field : schema.getFields()) {
          size.addText(field.name().length());
          walk(field.schema(), depth + 1);
        }
      }
      case ARRAY -> walkBlocks(schema.getElementType(), false, depth + 1);
      case MAP -> walkBlocks(schema.getValueType(), true, depth + 1);
      case UNION -> walk(schema.getTypes().get(in.readIndex()), depth);
      case ENUM -> size.addText(schema.getEnumSymbols().get(in.readEnum()).length());
      case STRING, BYTES -> skipText(in.readInt());
      case FIXED -> skipText(schema.getFixedSize());
      case INT, LONG -> in.readLong();
      case FLOAT -> in.readFloat();
      case DOUBLE -> in.readDouble();
      case BOOLEAN -> in.readBoolean();
      case NULL -> {}
    }
  }

  private void walkBlocks(Schema element, boolean hasKeys, int depth) throws IOException {
    for (long count = in.readLong(); count != 0; count = in.readLong()) {
      if (count < 0) {
        in.readLong(); // the block's size in bytes
      }
      for (long left = Math.absExact(count); left > 0; left--) {
        if (hasKeys) {
          skipText(in.readInt());
        }
        walk(element, depth);
      }
    }
  }

  private void skipText(int length) throws IOException {
    if (length < 0 || length > in.inputStream().available()) {
      throw new IOException("a length of " + length + " does not fit the value");
    }
    in.skipFixed(length);
    size.addText(length);
  }
}
