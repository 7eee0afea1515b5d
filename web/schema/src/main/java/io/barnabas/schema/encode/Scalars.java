package io.barnabas.schema.encode;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;

/**
 * Reads JSON scalars losslessly. Values that would be rounded, truncated or replaced are rejected.
 */
final class Scalars {
  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
  private static final int MAX_DIGITS = 20;

  private Scalars() {}

  static long signed(JsonNode value, int bits) throws EncodingException {
    BigInteger number = integer(value);
    if (number.bitLength() >= bits) {
      throw EncodingException.expected("an integer of " + bits + " bits", value);
    }
    return number.longValue();
  }

  static long unsigned(JsonNode value, int bits) throws EncodingException {
    BigInteger number = integer(value);
    if (number.signum() < 0 || number.bitLength() > bits) {
      throw EncodingException.expected("an unsigned integer of " + bits + " bits", value);
    }
    return number.longValue();
  }

  private static BigInteger integer(JsonNode value) throws EncodingException {
    if (value.isNumber()) {
      BigDecimal number = value.decimalValue();
      long digits = (long) number.precision() - number.scale();
      // Check the digit count before converting: 1e999999999 would expand to a billion digits.
      if (number.signum() == 0) {
        return BigInteger.ZERO;
      }
      if (digits > 0 && digits <= MAX_DIGITS && number.stripTrailingZeros().scale() <= 0) {
        return number.toBigInteger();
      }
    }
    throw EncodingException.expected("an integer", value);
  }

  static boolean isReal(JsonNode value) {
    return value.isNumber() || (value.isTextual() && NOT_FINITE.contains(value.textValue()));
  }

  static double asDouble(JsonNode value) throws EncodingException {
    if (!isReal(value)
        || (value.isNumber() && !value.isDouble() && Double.isInfinite(value.doubleValue()))) {
      throw EncodingException.expected("a double", value);
    }
    return value.isNumber() ? value.doubleValue() : Double.parseDouble(value.textValue());
  }

  static float asFloat(JsonNode value) throws EncodingException {
    if (!isReal(value)
        || (value.isNumber()
            && Float.isInfinite(value.floatValue())
            && !(value.isDouble() && Double.isInfinite(value.doubleValue())))) {
      throw EncodingException.expected("a float", value);
    }
    return value.isNumber() ? value.floatValue() : Float.parseFloat(value.textValue());
  }

  static boolean truth(JsonNode value) throws EncodingException {
    require(value.isBoolean(), "true or false", value);
    return value.booleanValue();
  }

  static String text(JsonNode value) throws EncodingException {
    require(value.isTextual(), "a string", value);
    return unicode(value.textValue());
  }

  static byte[] base64(JsonNode value) throws EncodingException {
    try {
      return Base64.getDecoder().decode(text(value).replace('-', '+').replace('_', '/'));
    } catch (IllegalArgumentException _) {
      throw EncodingException.expected("bytes in Base64", value);
    }
  }

  static String unicode(String text) throws EncodingException {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
      throw new EncodingException("the string has an unpaired surrogate");
    }
    return text;
  }

  static void require(boolean holds, String wanted, JsonNode value) throws EncodingException {
    if (!holds) {
      throw EncodingException.expected(wanted, value);
    }
  }
}
