package io.barnabas.console.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the keys or the values of a topic are read and written. Numbers are big-endian, as Kafka's
 * serializers write them.
 */
public enum PayloadFormat {
  /** Uses the schema if there is one, and otherwise text or bytes. */
  AUTO,
  STRING,
  JSON,
  INTEGER,
  LONG,
  DOUBLE,
  /** Sixteen bytes, or the text that Kafka's UUIDSerializer writes. */
  UUID,
  HEX,
  SCHEMA;

  private static final int UUID_BYTES = 16;
  private static final Pattern UUID_TEXT =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  @JsonCreator
  public static PayloadFormat named(String name) {
    return Stream.of(values())
        .filter(it -> it.name().equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(
            () ->
                new BadRequestException(
                    "'%s' is not a format; choose among %s".formatted(name, List.of(values()))));
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean usesSchemas() {
    return this == AUTO || this == SCHEMA;
  }

  public boolean isBinary() {
    return this == INTEGER || this == LONG || this == DOUBLE || this == HEX;
  }

  /** Decodes without a schema. */
  Decoded decode(ByteBuffer payload) {
    ByteBuffer at = payload.slice();
    byte[] bytes = new byte[at.remaining()];
    at.get(0, bytes);
    return switch (this) {
      case AUTO, SCHEMA -> new Decoded.Plain();
      case STRING ->
          Json.document(bytes) == null ? decoded(new String(bytes, UTF_8)) : new Decoded.Plain();
      case JSON ->
          isJson(bytes) ? new Decoded.Plain() : new Decoded.Unresolved("it is not valid JSON");
      case INTEGER -> ofSize(at, Integer.BYTES, at::getInt);
      case LONG -> ofSize(at, Long.BYTES, at::getLong);
      case DOUBLE -> ofSize(at, Double.BYTES, () -> withoutExponent(at.getDouble()));
      case UUID ->
          isUuidText(payload)
              ? decoded(new String(bytes, UTF_8))
              : ofSize(
                  at, UUID_BYTES, () -> new java.util.UUID(at.getLong(), at.getLong()).toString());
      case HEX -> decoded(HexFormat.of().formatHex(bytes));
    };
  }

  /** Java writes ten million as 1.0E7, which nobody would search for. */
  private static Object withoutExponent(double value) {
    return Math.abs(value) >= 1e-6 && Math.abs(value) < 1e21
        ? new BigDecimal(BigDecimal.valueOf(value).toPlainString())
        : (Object) value;
  }

  private Decoded ofSize(ByteBuffer payload, int bytes, Supplier<Object> value) {
    return payload.remaining() == bytes
        ? decoded(value.get())
        : new Decoded.Unresolved(
            "the format %s needs %d bytes, not %d".formatted(this, bytes, payload.remaining()));
  }

  private Decoded decoded(Object value) {
    return new Decoded.AsJson(ByteBuffer.wrap(Json.bytes(value)), toString());
  }

  /** The decoded payload as display text; null if it was not decoded. */
  public @Nullable String textOf(Decoded decoded) {
    byte[] json = decoded.bytesOrNull();
    if (json == null) {
      return null;
    }
    return !usesSchemas() && json[0] == '"'
        ? Json.read(json, String.class)
        : new String(json, UTF_8);
  }

  private static boolean isUuidText(ByteBuffer payload) {
    return UUID_TEXT.matcher(UTF_8.decode(payload.duplicate())).matches();
  }

  private static boolean isJson(byte[] bytes) {
    try {
      return !Json.read(bytes, JsonNode.class).isMissingNode();
    } catch (BadRequestException _) {
      return false;
    }
  }

  /** Encodes user input without a schema; empty if the input is not valid in this format. */
  public Optional<ByteBuffer> encode(String typed) {
    String text = typed.strip();
    try {
      return switch (this) {
        case AUTO, SCHEMA, STRING -> Optional.of(ByteBuffer.wrap(typed.getBytes(UTF_8)));
        case JSON -> STRING.encode(typed).filter(_ -> isJson(typed.getBytes(UTF_8)));
        case INTEGER ->
            Optional.of(ByteBuffer.allocate(Integer.BYTES).putInt(0, Integer.parseInt(text)));
        case LONG -> Optional.of(ByteBuffer.allocate(Long.BYTES).putLong(0, Long.parseLong(text)));
        case DOUBLE ->
            Optional.of(Double.parseDouble(text))
                .filter(
                    it ->
                        Double.isFinite(it)
                            ? text.matches("[-+.\\deE]+")
                            : text.equals(it.toString()))
                .map(it -> ByteBuffer.allocate(Double.BYTES).putDouble(0, it));
        case UUID ->
            HEX.encode(text.replace("-", "")).filter(_ -> UUID_TEXT.matcher(text).matches());
        case HEX ->
            Optional.of(
                ByteBuffer.wrap(HexFormat.of().parseHex(text.replaceAll("^0[xX]|\\s", ""))));
      };
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Describes the input that {@link #encode} accepts, for error messages. */
  public String expected() {
    return switch (this) {
      case AUTO, SCHEMA, STRING -> "text";
      case JSON -> "valid JSON";
      case INTEGER -> "a whole number of 32 bits, without separators";
      case LONG -> "a whole number of 64 bits, without separators";
      case DOUBLE -> "a number such as 12.5";
      case UUID -> "a UUID such as 123e4567-e89b-12d3-a456-426614174000";
      case HEX -> "pairs of hexadecimal digits";
    };
  }
}
