package io.barnabas.schema.encode;

import static io.barnabas.schema.encode.Scalars.require;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import io.barnabas.schema.limit.ValueTooLargeException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.avro.Conversions;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Converts Avro's decimal and big-decimal types to exact JSON numbers, and back. */
final class AvroDecimal {
  private static final int MAX_BYTES = 256;

  /** The digits of a number of {@link #MAX_BYTES}. */
  private static final int MAX_DIGITS = 617;

  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,616})(\\.\\d{1,617})?");

  /** Signs of numbers with a digit among them, or any text around an amount. */
  private static final Pattern MISTYPED =
      Pattern.compile("(?=.*\\d)[-+ \\d.,'eE$£¥]++|(?=.*\\d[.,]\\d)[ -~£¥]++");

  private AvroDecimal() {}

  static JsonNode json(Schema schema, byte[] bytes) throws IOException {
    if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
      return json(bytes, decimal.getScale());
    }
    BinaryDecoder in = DecoderFactory.get().binaryDecoder(bytes, null);
    int length = in.readInt();
    if (length < 0 || length > bytes.length) {
      throw new IOException("a length of " + length + " does not fit the decimal");
    }
    byte[] unscaled = new byte[length];
    in.readFixed(unscaled);
    return json(unscaled, in.readInt());
  }

  private static JsonNode json(byte[] unscaled, int scale) throws IOException {
    if (unscaled.length > MAX_BYTES) {
      throw new ValueTooLargeException();
    }
    BigInteger number = unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled);
    return scale == 0 ? new BigIntegerNode(number) : new DecimalNode(new BigDecimal(number, scale));
  }

  /**
   * Whether a value is a number, quoted or not.
   *
   * @param isEncoded whether it could also be the decimal's bytes in Avro's JSON encoding
   * @throws EncodingException for digits such as "12", which as bytes are an everyday amount too
   */
  static boolean isNumber(Schema schema, JsonNode value, boolean isEncoded)
      throws EncodingException {
    if (!value.isTextual()) {
      return value.isNumber();
    }
    String text = value.textValue();
    if (!NUMBER.matcher(text).matches()) {
      require(
          !isEncoded || !(MISTYPED.matcher(text).matches() || fittingBytes(schema, text).isEmpty()),
          "a decimal number such as 12.34",
          value);
      return false;
    }
    Optional<BigDecimal> other =
        isEncoded && !text.contains(".") ? fittingBytes(schema, text) : Optional.empty();
    if (other.isPresent() && schema.getLogicalType() instanceof LogicalTypes.Decimal) {
      throw new EncodingException(
          "%s is %s, or %s in Avro's JSON encoding. Send the number without quotes"
              .formatted(value, text, other.get().toPlainString()));
    }
    return true;
  }

  /** The number that a text's characters are the bytes of; empty if the type can't have it. */
  private static Optional<BigDecimal> fittingBytes(Schema schema, String text) {
    if (text.isEmpty() || text.length() > MAX_BYTES) {
      return Optional.empty();
    }
    try {
      return Optional.of(json(schema, text.getBytes(ISO_8859_1)).decimalValue())
          .filter(
              it ->
                  !(schema.getLogicalType() instanceof LogicalTypes.Decimal decimal)
                      || it.precision() <= decimal.getPrecision());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  static byte[] bytes(Schema schema, JsonNode value) throws EncodingException {
    BigDecimal number = value.isNumber() ? value.decimalValue() : new BigDecimal(value.textValue());
    if (!(schema.getLogicalType() instanceof LogicalTypes.Decimal decimal)) {
      require(number.precision() <= MAX_DIGITS, "at most " + MAX_DIGITS + " digits", value);
      return new Conversions.BigDecimalConversion()
          .toBytes(number, schema, schema.getLogicalType())
          .array();
    }
    int scale = decimal.getScale();
    int wholeDigits = Math.min(decimal.getPrecision(), MAX_DIGITS) - scale;
    // Check before scaling: 1e999999999 would expand to a billion digits.
    number = number.stripTrailingZeros();
    require(
        number.signum() == 0
            || (number.scale() <= scale
                && (long) number.precision() - number.scale() <= wholeDigits),
        "a decimal with at most %d digits before the point and %d after it"
            .formatted(Math.max(0, wholeDigits), scale),
        value);
    byte[] unscaled = number.setScale(scale).unscaledValue().toByteArray();
    if (schema.getType() != Schema.Type.FIXED) {
      return unscaled;
    }
    require(schema.getFixedSize() <= MAX_BYTES, "a decimal of at most 256 bytes", value);
    byte[] fixed = new byte[schema.getFixedSize()];
    Arrays.fill(fixed, (byte) (number.signum() < 0 ? -1 : 0));
    System.arraycopy(unscaled, 0, fixed, fixed.length - unscaled.length, unscaled.length);
    return fixed;
  }
}
