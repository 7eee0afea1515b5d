package io.barnabas.console.sql;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares values: numbers by their size, also where they are written as texts. */
final class Values {
  /**
   * Any two values, so that there is an order: unknown, truth values, the empty text, numbers,
   * texts.
   */
  static final Comparator<@Nullable Object> ORDER = Comparator.nullsFirst(Values::order);

  private static final int LONG_DIGITS = 19;

  /** An exponent can stand for a billion zeros. */
  private static final int MAX_ZEROS = 40;

  private static final Pattern NUMBER = Pattern.compile("[+-]?[\\d.]++([eE][+-]?\\d++)?");

  private Values() {}

  private static int order(Object left, Object right) {
    if (left instanceof Long a && right instanceof Long b) {
      return a.compareTo(b);
    }
    BigDecimal a = number(left);
    BigDecimal b = number(right);
    int byKind = Integer.compare(rank(left, a), rank(right, b));
    if (byKind != 0) {
      return byKind;
    }
    return a != null && b != null ? a.compareTo(b) : left.toString().compareTo(right.toString());
  }

  private static int rank(Object value, @Nullable BigDecimal number) {
    return value instanceof Boolean ? 0 : value.equals("") ? 1 : number != null ? 2 : 3;
  }

  /** Two texts are equal only letter by letter, so that '007' is not '7'. */
  static boolean areEqual(Object left, Object right) {
    return (left instanceof Number || right instanceof Number)
        ? Objects.equals(compare(left, right), 0)
        : left.toString().equals(right.toString());
  }

  /** Null if one is a number, and the other does not hold one. */
  static @Nullable Integer compare(Object left, Object right) {
    if (left instanceof Long a && right instanceof Long b) {
      return a.compareTo(b);
    }
    BigDecimal a = number(left);
    BigDecimal b = number(right);
    if (a != null && b != null) {
      return a.compareTo(b);
    }
    return (left instanceof Number || right instanceof Number)
        ? null
        : (Integer) left.toString().compareTo(right.toString());
  }

  /** The one form of a number, so that 100 and 100.0 are equal objects. */
  static Number canonical(BigDecimal number) {
    BigDecimal shortest = number.stripTrailingZeros();
    boolean isLong =
        shortest.scale() <= 0
            && (long) shortest.precision() - shortest.scale() <= LONG_DIGITS
            && shortest.toBigInteger().bitLength() < Long.SIZE;
    if (isLong) {
      return shortest.longValue();
    }
    return shortest.scale() < 0 && isWrittenOut(shortest) ? shortest.setScale(0) : shortest;
  }

  /** A value as a pattern sees it: a number has no exponent. */
  static String text(Object value) {
    return value instanceof BigDecimal number && isWrittenOut(number)
        ? number.toPlainString()
        : value.toString();
  }

  private static boolean isWrittenOut(BigDecimal number) {
    return Math.abs((long) number.scale()) <= MAX_ZEROS;
  }

  /** The value as a number, null if it is none. */
  static @Nullable BigDecimal number(@Nullable Object value) {
    if (value instanceof BigDecimal known) {
      return known;
    }
    if (value instanceof Long known) {
      return BigDecimal.valueOf(known);
    }
    String text = value instanceof String written ? written.strip() : "";
    // The pattern spares an exception for each date or id that begins with a digit.
    if (text.length() > 100 || !NUMBER.matcher(text).matches()) {
      return null;
    }
    try {
      return new BigDecimal(text);
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /** Whether a text has a pattern's form: % stands for any letters, _ for one. */
  static boolean isLike(String text, String pattern) {
    int at = 0;
    int wanted = 0;
    int afterAny = -1;
    int retryAt = 0;
    while (at < text.length()) {
      char next = wanted < pattern.length() ? pattern.charAt(wanted) : 0;
      if (wanted < pattern.length() && next == '%') {
        afterAny = ++wanted;
        retryAt = at;
      } else if (wanted < pattern.length() && (next == '_' || next == text.charAt(at))) {
        wanted++;
        at += next == '_' ? Character.charCount(text.codePointAt(at)) : 1;
      } else if (afterAny >= 0) {
        wanted = afterAny;
        retryAt = nextStart(text, retryAt + 1, pattern, wanted);
        at = retryAt;
      } else {
        return false;
      }
    }
    while (wanted < pattern.length() && pattern.charAt(wanted) == '%') {
      wanted++;
    }
    return wanted == pattern.length();
  }

  /** The first place from which the rest of a pattern after a % may match, or the text's end. */
  private static int nextStart(String text, int from, String pattern, int rest) {
    if (rest < pattern.length() && pattern.charAt(rest) == '_') {
      return from;
    }
    int found = rest < pattern.length() ? text.indexOf(pattern.charAt(rest), from) : -1;
    return found < 0 ? text.length() : found;
  }
}
