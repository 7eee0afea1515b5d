package io.barnabas.schema.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.schema.encode.AvroBytes;
import io.barnabas.schema.encode.AvroTime;
import io.barnabas.schema.encode.AvroUnion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;

/**
 * Reads an Avro value as JSON that can be encoded to the same value again. The value must have
 * passed {@link AvroSizeCheck}, because its lengths are trusted.
 */
record AvroJson(BinaryDecoder in) {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  JsonNode read(Schema schema) throws IOException {
    return switch (schema.getType()) {
      case RECORD -> {
        ObjectNode fields = NODES.objectNode();
        for (Schema.Field field : schema.getFields()) {
          fields.set(field.name(), read(field.schema()));
        }
        yield fields;
      }
      case ARRAY -> readArray(schema.getElementType());
      case MAP -> readMap(schema.getValueType());
      case UNION -> {
        int index = in.readIndex();
        yield AvroUnion.json(schema.getTypes(), index, read(schema.getTypes().get(index)));
      }
      case ENUM -> NODES.textNode(schema.getEnumSymbols().get(in.readEnum()));
      case STRING -> NODES.textNode(text());
      case BYTES -> AvroBytes.json(schema, bytes(in.readInt()));
      case FIXED -> AvroBytes.json(schema, bytes(schema.getFixedSize()));
      case INT -> AvroTime.json(schema, in.readInt());
      case LONG -> AvroTime.json(schema, in.readLong());
      case FLOAT -> real(NODES.numberNode(in.readFloat()));
      case DOUBLE -> real(NODES.numberNode(in.readDouble()));
      case BOOLEAN -> NODES.booleanNode(truth());
      case NULL -> NODES.nullNode();
    };
  }

  /** JSON has no number for NaN and the infinities. */
  private static JsonNode real(NumericNode number) {
    return number.isNaN() ? NODES.textNode(number.asText()) : number;
  }

  private JsonNode readArray(Schema element) throws IOException {
    ArrayNode elements = NODES.arrayNode();
    for (long count = in.readArrayStart(); count > 0; count = in.arrayNext()) {
      for (long i = 0; i < count; i++) {
        elements.add(read(element));
      }
    }
    return elements;
  }

  private JsonNode readMap(Schema value) throws IOException {
    ObjectNode entries = NODES.objectNode();
    for (long count = in.readMapStart(); count > 0; count = in.mapNext()) {
      for (long i = 0; i < count; i++) {
        entries.set(text(), read(value));
      }
    }
    return entries;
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
