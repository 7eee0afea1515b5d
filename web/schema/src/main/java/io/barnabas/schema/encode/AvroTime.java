package io.barnabas.schema.encode;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Avro's dates and times, and their ISO 8601 form in JSON. Times have a fixed width, so that they
 * sort as strings. An unknown or invalid logical type is ignored, as Avro specifies.
 */
public enum AvroTime {
  DATE(0),
  TIME_MILLIS(3),
  TIME_MICROS(6),
  TIMESTAMP_MILLIS(3),
  TIMESTAMP_MICROS(6),
  TIMESTAMP_NANOS(9),
  LOCAL_TIMESTAMP_MILLIS(3),
  LOCAL_TIMESTAMP_MICROS(6),
  LOCAL_TIMESTAMP_NANOS(9);

  private static final int NANO_DIGITS = 9;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSSSSS", Locale.ROOT);
  private static final Map<String, AvroTime> BY_NAME =
      Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(AvroTime::avroName, it -> it));

  /** The digits of a second's fraction that the type counts. */
  private final int digits;

  AvroTime(int digits) {
    this.digits = digits;
  }

  private String avroName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static @Nullable AvroTime of(Schema schema) {
    return schema.getLogicalType() == null ? null : BY_NAME.get(schema.getLogicalType().getName());
  }

  /** Returns the JSON of an int or a long. A number outside its type's range stays a number. */
  public static JsonNode json(Schema schema, long number) {
    AvroTime type = of(schema);
    try {
      return type == null ? LongNode.valueOf(number) : TextNode.valueOf(type.format(number));
    } catch (DateTimeException | ArithmeticException _) {
      return LongNode.valueOf(number);
    }
  }

  private String format(long number) {
    long perSecond = Math.powExact(10L, digits);
    long perTickNs = Math.powExact(10L, NANO_DIGITS - digits);
    return switch (this) {
      case DATE -> LocalDate.ofEpochDay(number).toString();
      case TIME_MILLIS, TIME_MICROS ->
          format(LocalTime.ofNanoOfDay(Math.multiplyExact(number, perTickNs)));
      case TIMESTAMP_MILLIS, TIMESTAMP_MICROS, TIMESTAMP_NANOS ->
          format(number, perSecond, perTickNs) + "Z";
      case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
          format(number, perSecond, perTickNs);
    };
  }

  private String format(long ticks, long perSecond, long perTickNs) {
    LocalDateTime time =
        LocalDateTime.ofEpochSecond(
            Math.floorDiv(ticks, perSecond),
            (int) (Math.floorMod(ticks, perSecond) * perTickNs),
            ZoneOffset.UTC);
    return time.toLocalDate() + "T" + format(time.toLocalTime());
  }

  private String format(LocalTime time) {
    return TIME.format(time).substring(0, "HH:mm:ss.".length() + digits);
  }

  /** Returns the number that a text stands for. A time is never rounded. */
  JsonNode number(JsonNode value) throws EncodingException {
    String text = value.asText();
    try {
      return LongNode.valueOf(
          switch (this) {
            case DATE -> LocalDate.parse(text).toEpochDay();
            case TIME_MILLIS, TIME_MICROS ->
                ticks(LocalTime.parse(text).atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC));
            case TIMESTAMP_MILLIS, TIMESTAMP_MICROS, TIMESTAMP_NANOS ->
                ticks(OffsetDateTime.parse(text).toInstant());
            case LOCAL_TIMESTAMP_MILLIS, LOCAL_TIMESTAMP_MICROS, LOCAL_TIMESTAMP_NANOS ->
                ticks(LocalDateTime.parse(text).toInstant(ZoneOffset.UTC));
          });
    } catch (DateTimeException | ArithmeticException _) {
      throw EncodingException.expected(
          "a %s such as \"%s\", or its number".formatted(avroName(), format(0)), value);
    }
  }

  private long ticks(Instant time) {
    return BigDecimal.valueOf(time.getEpochSecond())
        .add(BigDecimal.valueOf(time.getNano(), NANO_DIGITS))
        .movePointRight(digits)
        .longValueExact();
  }
}
