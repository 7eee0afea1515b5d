package io.barnabas.console.sql;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares values: numbers by their size, also where one of them is written as a text. */
final class Values {
  /** Any two values, so that there is an order: unknown, truth values, numbers, texts. */
  static final Comparator<@Nullable Object> ORDER = Comparator.nullsFirst(Values::order);

  private static final int LONG_DIGITS = 19;

  /** An exponent can stand for a billion zeros. */
  private static final int MAX_ZEROS = 40;

  private Values() {}

  private static int order(Object left, Object right) {
    int byKind = Integer.compare(rank(left), rank(right));
    return byKind != 0 ? byKind : Objects.requireNonNull(compare(left, right));
  }

  private static int rank(Object value) {
    return value instanceof Boolean ? 0 : value instanceof Number ? 1 : 2;
  }

  /** Null if only one of them is a number. */
  static @Nullable Integer compare(Object left, Object right) {
    if (left instanceof Long a && right instanceof Long b) {
      return a.compareTo(b);
    }
    if (left instanceof Number || right instanceof Number) {
      BigDecimal a = number(left);
      BigDecimal b = number(right);
      return a == null || b == null ? null : a.compareTo(b);
    }
    return left.toString().compareTo(right.toString());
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
    if (text.isEmpty() || text.length() > 100 || "+-.0123456789".indexOf(text.charAt(0)) < 0) {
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
        at = ++retryAt;
      } else {
        return false;
      }
    }
    while (wanted < pattern.length() && pattern.charAt(wanted) == '%') {
      wanted++;
    }
    return wanted == pattern.length();
  }
}
