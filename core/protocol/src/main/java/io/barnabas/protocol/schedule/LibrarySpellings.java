package io.barnabas.protocol.schedule;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Durations, times and ids as common languages and libraries print them, wherever that has only one
 * meaning.
 */
final class LibrarySpellings {
  /** Go, Rust, Kotlin, and a computed number with a unit. */
  private static final Pattern PART =
      Pattern.compile("\\G((?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d{1,2})?) ?([a-zµμ]+),? ?");

  /** The timedelta of Python and pandas, whose days carry the sign. */
  private static final Pattern TIMEDELTA = Pattern.compile("(-?\\d+) days?,? \\+?(\\d+:.*)");

  /** The TimeSpan of .NET, and a timedelta under a day. */
  private static final Pattern CLOCK =
      Pattern.compile("(?:(\\d+)\\.)?(\\d+):([0-5]\\d):([0-5]\\d(?:\\.\\d+)?)");

  /** Jackson 2 writes a Duration as seconds with nine decimals. */
  private static final Pattern JACKSON_SECONDS =
      Pattern.compile("\\d+\\.\\d{9}|0\\.0+|\\d(\\.\\d+)?E-[789]");

  private static final Pattern EPOCH_FRACTION =
      Pattern.compile("(\\d{10}|\\d{13})\\.\\d+|\\d\\.\\d+[eE]\\+?(0?9|12)");

  /** Go and Ruby. */
  private static final Pattern SPACED_ZONE =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d [\\d:.]+) (UTC|[+-]\\d\\d:?\\d\\d)(?: .*)?");

  private static final Pattern JAVASCRIPT_DATE =
      Pattern.compile(
          "(\\w{3}) (\\w{3}) (\\d\\d) (\\d{4} [\\d:]{8}) GMT([+-]\\d{4})(?: \\(.*\\))?");
  private static final Pattern HTTP_DATE = Pattern.compile("\\w{3}, .*");

  /** Spring forwards a header whose class it does not trust, such as Instant, in this envelope. */
  private static final Pattern SPRING_ENVELOPE =
      Pattern.compile(
          "\"headerValue\":\"((?:X{4}){0,499}XX(?:XX|X=|==))\"".replace("X", "[A-Za-z0-9+/]"));

  /** A run of hexadecimal escapes is one match, because two of them may form one character. */
  private static final Pattern JSON_ESCAPE =
      Pattern.compile("\\\\([\"\\\\/bfnrt])|((?:\\\\u\\p{XDigit}{4})++)");

  private LibrarySpellings() {}

  static String unwrapped(String value) {
    if (!value.startsWith("{")) {
      return value;
    }
    Matcher envelope = SPRING_ENVELOPE.matcher(value);
    return envelope.find()
        ? unwrapped(new String(Base64.getDecoder().decode(envelope.group(1)), UTF_8))
        : value;
  }

  /** Spring writes a UUID or an enum as a JSON string, and Camel writes a number in binary. */
  static ByteBuffer id(ByteBuffer value) {
    int start = value.position();
    int size = value.remaining();
    byte first = size > 2 ? value.get(start) : -1;
    if (first == 0 && (size == Long.BYTES || size == Integer.BYTES)) {
      return UTF_8.encode(
          Long.toString(size == Long.BYTES ? value.getLong(start) : value.getInt(start)));
    }
    if (first == '"' && value.get(start + size - 1) == '"') {
      // Latin-1 keeps the bytes of an id that is not UTF-8.
      CharSequence inner = ISO_8859_1.decode(value.slice(start + 1, size - 2));
      return ISO_8859_1.encode(JSON_ESCAPE.matcher(inner).replaceAll(LibrarySpellings::unescaped));
    }
    String text = first == '{' ? UTF_8.decode(value.duplicate()).toString() : "";
    String inner =
        text.endsWith("}") && text.contains("\"untrustedType\":") ? unwrapped(text) : text;
    return inner.equals(text) ? value : id(UTF_8.encode(inner));
  }

  /** Python and .NET escape what is not ASCII. Returns its UTF-8 bytes as Latin-1 characters. */
  private static String unescaped(MatchResult escape) {
    StringBuilder text = new StringBuilder();
    String run = escape.group(2);
    if (run == null) {
      text.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(escape.group(1))));
    }
    for (int at = 0; run != null && at < run.length(); at += 6) {
      text.append((char) HexFormat.fromHexDigits(run, at + 2, at + 6));
    }
    return Matcher.quoteReplacement(ISO_8859_1.decode(UTF_8.encode(text.toString())).toString());
  }

  /** Returns NaN if the text is not a duration. */
  static double delayMs(String text) {
    Matcher days = TIMEDELTA.matcher(text);
    if (days.matches()) {
      return amount(days.group(1), "d") + unsignedMs(days.group(2));
    }
    if (text.startsWith("-(") && text.endsWith(")")) {
      return -unsignedMs(text.substring(2, text.length() - 1));
    }
    return text.startsWith("-")
        ? -unsignedMs(text.substring(1))
        : unsignedMs(text.substring(text.startsWith("+") ? 1 : 0));
  }

  /**
   * Adds up a text such as {@code 1h30m}. Returns NaN unless the text consists of such parts.
   *
   * @param parts matches an amount and its unit, where the last match has ended
   */
  static double sumMs(Pattern parts, String text) {
    double sumMs = 0;
    int end = 0;
    for (Matcher part = parts.matcher(text); part.find(); end = part.end()) {
      sumMs += amount(part.group(1), part.group(2));
    }
    return end > 0 && end == text.length() ? sumMs : Double.NaN;
  }

  private static double unsignedMs(String text) {
    double sumMs = sumMs(PART, text);
    if (!Double.isNaN(sumMs)) {
      return sumMs;
    }
    Matcher clock = CLOCK.matcher(text);
    if (clock.matches()) {
      return amount(Objects.requireNonNullElse(clock.group(1), "0"), "d")
          + amount(clock.group(2), "h")
          + amount(clock.group(3), "m")
          + amount(clock.group(4), "s");
    }
    if (text.matches("P\\d+W")) {
      return amount(text.substring(1, text.length() - 1), "w");
    }
    return JACKSON_SECONDS.matcher(text).matches() ? amount(text, "s") : Double.NaN;
  }

  private static double amount(String number, String unit) {
    return Double.parseDouble(number) * unitMs(unit);
  }

  private static double unitMs(String unit) {
    return switch (unit) {
      case "ns", "nanosecond", "nanoseconds" -> 1e-6;
      case "us", "µs", "μs", "microsecond", "microseconds" -> 1e-3;
      case "ms", "millis", "millisecond", "milliseconds" -> 1;
      case "s", "sec", "secs", "second", "seconds" -> 1e3;
      case "m", "min", "mins", "minute", "minutes" -> 6e4;
      case "h", "hr", "hrs", "hour", "hours" -> 3.6e6;
      case "d", "day", "days" -> 8.64e7;
      case "w", "week", "weeks" -> 7 * 8.64e7;
      default -> Double.NaN;
    };
  }

  /** Translates a time into ISO 8601 or epoch milliseconds. Returns any other text unchanged. */
  static String time(String text) {
    if (text.indexOf(' ') < 0) {
      return text.contains(".") && EPOCH_FRACTION.matcher(text).matches()
          ? epochMs(new BigDecimal(text))
          : text;
    }
    Matcher spaced = SPACED_ZONE.matcher(text);
    if (spaced.matches()) {
      return spaced.group(1) + spaced.group(2).replace("UTC", "Z");
    }
    String date = JAVASCRIPT_DATE.matcher(text).replaceFirst("$1, $3 $2 $4 $5");
    return HTTP_DATE.matcher(date).matches()
        ? ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME).toString()
        : text;
  }

  private static String epochMs(BigDecimal secondsOrMs) {
    return secondsOrMs
        .movePointRight(secondsOrMs.doubleValue() < 1e10 ? 3 : 0)
        .setScale(0, RoundingMode.CEILING)
        .toPlainString();
  }
}
