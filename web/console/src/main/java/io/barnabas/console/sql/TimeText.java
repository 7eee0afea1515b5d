package io.barnabas.console.sql;

import io.barnabas.console.sql.Expression.Operator;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads and writes times as people do. */
final class TimeText {
  private static final int DATE_CHARS = 10;
  private static final int HOUR_CHARS = 13;
  private static final int MINUTE_CHARS = 16;
  private static final int SECOND_CHARS = 19;
  private static final Map<ChronoUnit, DateTimeFormatter> FORMATS =
      Map.of(
          ChronoUnit.DAYS, formatter(""),
          ChronoUnit.HOURS, formatter(" HH:00"),
          ChronoUnit.MINUTES, formatter(" HH:mm"),
          ChronoUnit.SECONDS, formatter(" HH:mm:ss"),
          ChronoUnit.MILLIS, formatter(" HH:mm:ss.SSS"));

  private TimeText() {}

  private static DateTimeFormatter formatter(String time) {
    return DateTimeFormatter.ofPattern("uuuu-MM-dd" + time, Locale.ROOT);
  }

  /** The column that has the day, hour or minute of a message; null for another name. */
  static @Nullable Expression column(String name, ZoneId zone) {
    ChronoUnit unit =
        switch (name.toLowerCase(Locale.ROOT)) {
          case "day" -> ChronoUnit.DAYS;
          case "hour" -> ChronoUnit.HOURS;
          case "minute" -> ChronoUnit.MINUTES;
          default -> null;
        };
    return unit == null ? null : new Expression.TimeAsText(Column.TIME, zone, unit);
  }

  /** Milliseconds since the epoch. */
  static long parse(Token token, ZoneId zone) {
    String text = token.text().strip().replace(' ', 'T');
    try {
      if (text.matches("\\d{12,18}")) {
        return Long.parseLong(text);
      }
      if (text.length() == DATE_CHARS) {
        return LocalDate.parse(text).atStartOfDay(zone).toInstant().toEpochMilli();
      }
      return text.matches(".*T.*[Z+-].*")
          ? OffsetDateTime.parse(text).toInstant().toEpochMilli()
          : LocalDateTime.parse(text.length() == HOUR_CHARS ? text + ":00" : text)
              .atZone(zone)
              .toInstant()
              .toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw new BrokenQueryException(
          "a time is written like '2026-01-31 14:05', and a day like '2026-01-31'", token.at());
    }
  }

  static String format(long timeMs, ZoneId zone, ChronoUnit unit) {
    return Objects.requireNonNull(FORMATS.get(unit))
        .format(Instant.ofEpochMilli(timeMs).atZone(zone));
  }

  /**
   * Compares a time with the whole day, hour, minute or second that is named.
   *
   * @param isDate false for {@code time}, which is after a span once that has begun, and for which
   *     only a day or an hour as an upper bound is included whole
   */
  static Expression compared(
      Expression time, boolean isDate, Operator operator, Token token, ZoneId zone) {
    ZonedDateTime start = Instant.ofEpochMilli(parse(token, zone)).atZone(zone);
    ChronoUnit unit = unitOf(token);
    Expression beforeEnd = bound(time, Operator.LESS, start.plus(1, unit));
    Expression during =
        new Expression.And(bound(time, Operator.GREATER_OR_EQUAL, start), beforeEnd);
    return switch (operator) {
      case EQUAL -> during;
      case NOT_EQUAL -> new Expression.Not(during);
      case LESS_OR_EQUAL ->
          isDate || unit == ChronoUnit.DAYS || unit == ChronoUnit.HOURS
              ? beforeEnd
              : bound(time, operator, start);
      case GREATER ->
          isDate
              ? bound(time, Operator.GREATER_OR_EQUAL, start.plus(1, unit))
              : bound(time, operator, start);
      case LESS, GREATER_OR_EQUAL -> bound(time, operator, start);
    };
  }

  /** Compares a day, hour or minute with those that the named span touches. */
  static Expression compared(Expression.TimeAsText span, Operator operator, Token token) {
    ZonedDateTime start = Instant.ofEpochMilli(parse(token, span.zone())).atZone(span.zone());
    long endMs = start.plus(1, unitOf(token)).toInstant().toEpochMilli();
    var first =
        new Expression.Literal(format(start.toInstant().toEpochMilli(), span.zone(), span.unit()));
    var last = new Expression.Literal(format(endMs - 1, span.zone(), span.unit()));
    Expression during =
        new Expression.And(
            new Expression.Comparison(Operator.GREATER_OR_EQUAL, span, first),
            new Expression.Comparison(Operator.LESS_OR_EQUAL, span, last));
    return switch (operator) {
      case EQUAL -> during;
      case NOT_EQUAL -> new Expression.Not(during);
      case LESS, GREATER_OR_EQUAL -> new Expression.Comparison(operator, span, first);
      case LESS_OR_EQUAL, GREATER -> new Expression.Comparison(operator, span, last);
    };
  }

  private static ChronoUnit unitOf(Token token) {
    String text = token.text().strip();
    return switch (text.contains("-") ? text.length() : 0) {
      case DATE_CHARS -> ChronoUnit.DAYS;
      case HOUR_CHARS -> ChronoUnit.HOURS;
      case MINUTE_CHARS -> ChronoUnit.MINUTES;
      case SECOND_CHARS -> ChronoUnit.SECONDS;
      default -> ChronoUnit.MILLIS;
    };
  }

  private static Expression bound(Expression time, Operator operator, ZonedDateTime bound) {
    return new Expression.Comparison(
        operator, time, new Expression.Literal(bound.toInstant().toEpochMilli()));
  }

  /** A pattern is about the written time, unless it begins with more digits than a year has. */
  static Expression like(Expression time, String pattern, ZoneId zone) {
    return pattern.matches("\\d{5}[\\d%_]*")
        ? new Expression.Like(time, pattern)
        : new Expression.Like(
            new Expression.TimeAsText(
                time, zone, pattern.contains(".") ? ChronoUnit.MILLIS : ChronoUnit.SECONDS),
            pattern.replace('T', ' '));
  }
}
