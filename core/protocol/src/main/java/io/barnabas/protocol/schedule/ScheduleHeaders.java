package io.barnabas.protocol.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.regex.Pattern;

/**
 * The headers of a schedule topic's records. They are stored, so no later release may read them
 * differently, except to recognize another spelling of the same id.
 */
public final class ScheduleHeaders {
  public static final String DELAY = "schedule-delay";
  public static final String AT = "schedule-at";
  public static final String ID = "schedule-id";
  public static final String CANCEL = "schedule-cancel";

  /** Offsets of the same partition that are no longer pending, such as {@code 5-9,12}. */
  public static final String DONE = "schedule-done";

  /** Added on delivery, such as {@code orders-later-0@17}. */
  public static final String SOURCE = "schedule-source";

  // Copies of the delivered record's headers. They show which headers a follow-up has inherited.
  public static final String SOURCE_AT = "schedule-source-at";
  public static final String SOURCE_ID = "schedule-source-id";

  /** The partition for which a receipt was written. Checked only when the receipt is produced. */
  public static final String LOG = "schedule-log";

  /** A {@link PendingRange} on a transactional receipt. */
  public static final String PENDING = "schedule-pending";

  public static final Duration MAX_DELAY = Duration.ofDays(366);

  /**
   * The lowest accepted timestamp, in 2001. It catches epoch seconds and dates such as
   * 202701310900, which are smaller numbers.
   */
  private static final long MIN_EPOCH_MS = 1_000_000_000_000L;

  private static final int MAX_CHARS = 100;
  private static final Pattern PART =
      Pattern.compile("\\G(\\d{1,12}(?:\\.\\d{1,3})?) ?(ms|min|s|m|h|d) ?");

  private ScheduleHeaders() {}

  /**
   * Reads a delay such as {@code 30m}, {@code 1h30m} or {@code PT30M}; throws an {@link
   * IllegalArgumentException} with the remedy.
   */
  public static long delayMs(String value) {
    String text = unquoted(value);
    double plainMs = plainDelayMs(text);
    double delayMs = Double.isNaN(plainMs) ? LibrarySpellings.delayMs(text) : plainMs;
    if (Double.isNaN(delayMs)) {
      throw invalid(
          DELAY, value, "is not a delay with a unit, such as 500ms, 90s, 30m, 1h30m or 7d");
    }
    if (delayMs > (double) MAX_DELAY.toMillis()) {
      throw invalid(DELAY, value, "is above the limit of " + MAX_DELAY.toDays() + " days");
    }
    return (long) Math.ceil(Math.max(0, delayMs));
  }

  private static double plainDelayMs(String text) {
    double delayMs = text.equals("0") ? 0 : LibrarySpellings.sumMs(PART, text);
    if (!Double.isNaN(delayMs)) {
      return delayMs;
    }
    try {
      return text.contains("P") || text.contains("p")
          ? (double) Duration.parse(text).plusNanos(999_999).toMillis()
          : Double.NaN;
    } catch (DateTimeException | ArithmeticException e) {
      return Double.NaN;
    }
  }

  /**
   * Reads epoch milliseconds or ISO 8601; throws an {@link IllegalArgumentException} with the
   * remedy.
   */
  public static long timeMs(String value) {
    try {
      String text = LibrarySpellings.time(unquoted(value));
      if (text.indexOf(':') >= 0) {
        return Math.max(
            0,
            ZonedDateTime.parse(
                    text.replace(' ', 'T').replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"))
                .toInstant()
                .plusNanos(999_999)
                .toEpochMilli());
      }
      long timeMs = Long.parseLong(text);
      if (timeMs < MIN_EPOCH_MS) {
        throw invalid(
            AT,
            value,
            "is too small for epoch milliseconds. If it is in seconds, multiply it by 1000");
      }
      return timeMs;
    } catch (DateTimeException | ArithmeticException | NumberFormatException e) {
      throw invalid(
          AT,
          value,
          "is neither epoch milliseconds as text, nor an ISO 8601 time with a zone, such as 2027-01-31T09:00:00Z");
    }
  }

  /** The text that an id stands for, or the same buffer if no library has encoded the id. */
  public static ByteBuffer id(ByteBuffer value) {
    return LibrarySpellings.id(value);
  }

  /** The value of {@link #LOG}. */
  public static ByteBuffer logName(Uuid topicId, int partition) {
    return UTF_8.encode(topicId + "/" + partition);
  }

  /** Rejects a time too far in the future, such as a timestamp given in microseconds. */
  public static void requireWithinLimit(long timeMs, long nowMs) {
    if (timeMs > nowMs + MAX_DELAY.toMillis()) {
      throw invalid(
          AT,
          Instant.ofEpochMilli(timeMs).toString(),
          "is more than " + MAX_DELAY.toDays() + " days ahead");
    }
  }

  /** Spring's header mapper writes some types as JSON strings. */
  private static String unquoted(String value) {
    String inner = LibrarySpellings.unwrapped(value);
    String text = inner.length() > MAX_CHARS ? "" : inner.strip();
    return text.length() > 1 && text.startsWith("\"") && text.endsWith("\"")
        ? text.substring(1, text.length() - 1)
        : text;
  }

  private static IllegalArgumentException invalid(String header, String value, String why) {
    return new IllegalArgumentException(
        "%s='%s' %s"
            .formatted(
                header,
                value
                    .substring(0, Math.min(value.length(), MAX_CHARS))
                    .replaceAll("\\p{Cntrl}", "?"),
                why));
  }
}
