package io.barnabas.schema.encode;

import static io.barnabas.schema.encode.Scalars.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.avro.Schema;

/**
 * The JSON form of Avro's bytes and fixed types, in both directions. Avro's own JSON encoding,
 * which Confluent's clients send, has one character for each byte. No form here can be mistaken for
 * it: the Base64 of a fixed type has another length, and that of bytes is in an object.
 */
public final class AvroBytes {
  private static final String BASE64 = "base64";
  private static final List<String> DURATION = List.of("months", "days", "milliseconds");
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private AvroBytes() {}

  private static String logicalType(Schema schema) {
    return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
  }

  public static JsonNode json(Schema schema, byte[] bytes) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    return switch (logicalType(schema)) {
      case "decimal", "big-decimal" -> AvroDecimal.json(schema, bytes);
      case "uuid" -> TextNode.valueOf(new UUID(buffer.getLong(), buffer.getLong()).toString());
      case "duration" -> {
        ObjectNode parts = JsonNodeFactory.instance.objectNode();
        buffer.order(ByteOrder.LITTLE_ENDIAN);
        DURATION.forEach(name -> parts.put(name, Integer.toUnsignedLong(buffer.getInt())));
        yield parts;
      }
      default -> {
        TextNode text = TextNode.valueOf(Base64.getEncoder().encodeToString(bytes));
        yield isFixed(schema) ? text : JsonNodeFactory.instance.objectNode().set(BASE64, text);
      }
    };
  }

  private static boolean isFixed(Schema schema) {
    return schema.getType() == Schema.Type.FIXED;
  }

  /** Whether a value that is not a string is of the JSON type that {@link #json} gives. */
  static boolean fits(Schema schema, JsonNode value) {
    return switch (logicalType(schema)) {
      case "decimal", "big-decimal" -> value.isNumber();
      case "duration" -> value.size() == DURATION.size() && DURATION.stream().allMatch(value::has);
      default -> value.size() == 1 && value.has(BASE64);
    };
  }

  static byte[] of(Schema schema, JsonNode value, AvroWriter.Source source)
      throws EncodingException {
    byte[] bytes =
        source == AvroWriter.Source.DEFAULT
            ? characters(value)
            : parse(schema, value, source == AvroWriter.Source.PROXY && isEncoded(schema, value));
    if (isFixed(schema)) {
      require(bytes.length == schema.getFixedSize(), schema.getFixedSize() + " bytes", value);
    }
    return bytes;
  }

  /** Whether the value is valid in Avro's JSON encoding. */
  private static boolean isEncoded(Schema schema, JsonNode value) {
    return isLatin1(value)
        && (!isFixed(schema) || value.textValue().length() == schema.getFixedSize());
  }

  private static boolean isLatin1(JsonNode value) {
    return value.isTextual() && ISO_8859_1.newEncoder().canEncode(value.textValue());
  }

  private static byte[] characters(JsonNode value) throws EncodingException {
    require(isLatin1(value), "bytes as a string of U+0000 to U+00FF", value);
    return value.textValue().getBytes(ISO_8859_1);
  }

  private static byte[] parse(Schema schema, JsonNode value, boolean isEncoded)
      throws EncodingException {
    String type = logicalType(schema);
    if (type.endsWith("decimal") && AvroDecimal.isNumber(schema, value, isEncoded)) {
      return AvroDecimal.bytes(schema, value);
    }
    if (isEncoded) {
      return characters(value);
    }
    return switch (type) {
      case "decimal", "big-decimal" -> throw EncodingException.expected("a decimal number", value);
      case "uuid" -> {
        require(UUID_TEXT.matcher(value.asText()).matches(), "a UUID", value);
        yield HexFormat.of().parseHex(value.asText().replace("-", ""));
      }
      case "duration" -> duration(schema, value);
      default -> base64(fits(schema, value) ? value.path(BASE64) : value);
    };
  }

  private static byte[] duration(Schema schema, JsonNode value) throws EncodingException {
    require(fits(schema, value), "an object with " + DURATION, value);
    ByteBuffer parts = ByteBuffer.allocate(schema.getFixedSize()).order(ByteOrder.LITTLE_ENDIAN);
    for (String name : DURATION) {
      parts.putInt((int) Scalars.unsigned(value.path(name), Integer.SIZE));
    }
    return parts.array();
  }

  /** Requires the padding, without which most words would pass as Base64. */
  private static byte[] base64(JsonNode value) throws EncodingException {
    require(value.isTextual() && value.textValue().length() % 4 == 0, "bytes in Base64", value);
    return Scalars.base64(value);
  }
}
