package io.barnabas.schema.value;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * Formats numbers and bytes according to their logical type. Times have a fixed width, so that they
 * sort as strings. An unknown or invalid logical type is ignored, as Avro specifies.
 */
final class AvroLogicalTypes {
  private static final int MAX_DECIMAL_BYTES = 256;
  private static final int MAX_PLAIN_SCALE = 100;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSSSSS", Locale.ROOT);

  private AvroLogicalTypes() {}

  private static String nameOf(Schema schema) {
    return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
  }

  static void write(Schema schema, long number, JsonGenerator out) throws IOException {
    String text = textOf(nameOf(schema), number);
    if (text == null) {
      out.writeNumber(number);
    } else {
      out.writeString(text);
    }
  }

  private static @Nullable String textOf(String type, long number) {
    try {
      return switch (type) {
        case "date" -> LocalDate.ofEpochDay(number).toString();
        case "time-millis" -> time(LocalTime.ofNanoOfDay(Math.multiplyExact(number, 1_000_000)), 3);
        case "time-micros" -> time(LocalTime.ofNanoOfDay(Math.multiplyExact(number, 1_000)), 6);
        case "timestamp-millis" -> timestamp(number, ChronoUnit.MILLIS, 3) + "Z";
        case "timestamp-micros" -> timestamp(number, ChronoUnit.MICROS, 6) + "Z";
        case "timestamp-nanos" -> timestamp(number, ChronoUnit.NANOS, 9) + "Z";
        case "local-timestamp-millis" -> timestamp(number, ChronoUnit.MILLIS, 3);
        case "local-timestamp-micros" -> timestamp(number, ChronoUnit.MICROS, 6);
        case "local-timestamp-nanos" -> timestamp(number, ChronoUnit.NANOS, 9);
        default -> null;
      };
    } catch (DateTimeException | ArithmeticException outOfRange) {
      return null;
    }
  }

  private static String timestamp(long number, ChronoUnit unit, int digits) {
    LocalDateTime time = LocalDateTime.ofInstant(Instant.EPOCH.plus(number, unit), ZoneOffset.UTC);
    return time.toLocalDate() + "T" + time(time.toLocalTime(), digits);
  }

  private static String time(LocalTime time, int digits) {
    return TIME.format(time).substring(0, "HH:mm:ss.".length() + digits);
  }

  static void write(Schema schema, byte[] bytes, JsonGenerator out) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    switch (nameOf(schema)) {
      case "decimal" ->
          writeDecimal(bytes, ((LogicalTypes.Decimal) schema.getLogicalType()).getScale(), out);
      case "big-decimal" -> writeBigDecimal(bytes, out);
      case "uuid" -> out.writeString(new UUID(buffer.getLong(), buffer.getLong()).toString());
      case "duration" -> writeDuration(buffer.order(ByteOrder.LITTLE_ENDIAN), out);
      default -> out.writeString(Base64.getEncoder().encodeToString(bytes));
    }
  }

  private static void writeBigDecimal(byte[] bytes, JsonGenerator out) throws IOException {
    BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, null);
    int length = in.readInt();
    if (length < 0 || length > bytes.length) {
      throw new IOException("a length of " + length + " does not fit the decimal");
    }
    byte[] unscaled = new byte[length];
    in.readFixed(unscaled);
    writeDecimal(unscaled, in.readInt(), out);
  }

  private static void writeDecimal(byte[] unscaled, int scale, JsonGenerator out)
      throws IOException {
    if (unscaled.length > MAX_DECIMAL_BYTES) {
      throw new ValueTooLargeException();
    }
    BigDecimal number =
        new BigDecimal(unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled), scale);
    out.writeNumber(
        scale >= 0 && scale <= MAX_PLAIN_SCALE ? number.toPlainString() : number.toString());
  }

  private static void writeDuration(ByteBuffer parts, JsonGenerator out) throws IOException {
    out.writeStartObject();
    for (String name : List.of("months", "days", "milliseconds")) {
      out.writeNumberField(name, Integer.toUnsignedLong(parts.getInt()));
    }
    out.writeEndObject();
  }
}
