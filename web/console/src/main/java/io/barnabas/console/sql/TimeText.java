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

/** Reads and writes times as people do. */
final class TimeText {
  private static final int DATE_CHARS = 10;
  private static final int MINUTE_CHARS = 16;
  private static final int SECOND_CHARS = 19;
  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  private TimeText() {}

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
          : LocalDateTime.parse(text).atZone(zone).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException e) {
      throw new BrokenQueryException(
          "a time is written like '2026-01-31 14:05', and a day like '2026-01-31'", token.at());
    }
  }

  static String format(long timeMs, ZoneId zone, boolean hasMillis) {
    return (hasMillis ? MILLIS : SECONDS).format(Instant.ofEpochMilli(timeMs).atZone(zone));
  }

  /** Compares a message's time with the whole day, minute or second that is named. */
  static Expression compared(Operator operator, Token token, ZoneId zone) {
    ZonedDateTime start = Instant.ofEpochMilli(parse(token, zone)).atZone(zone);
    ChronoUnit unit =
        switch (token.text().strip().length()) {
          case DATE_CHARS -> ChronoUnit.DAYS;
          case MINUTE_CHARS -> ChronoUnit.MINUTES;
          case SECOND_CHARS -> ChronoUnit.SECONDS;
          default -> ChronoUnit.MILLIS;
        };
    ZonedDateTime end = start.plus(1, unit);
    Expression during =
        new Expression.And(bound(Operator.GREATER_OR_EQUAL, start), bound(Operator.LESS, end));
    return switch (operator) {
      case EQUAL -> during;
      case NOT_EQUAL -> new Expression.Not(during);
      case LESS, GREATER_OR_EQUAL -> bound(operator, start);
      case LESS_OR_EQUAL -> bound(Operator.LESS, end);
      case GREATER -> bound(Operator.GREATER_OR_EQUAL, end);
    };
  }

  private static Expression bound(Operator operator, ZonedDateTime time) {
    return new Expression.Comparison(
        operator, Column.TIME, new Expression.Literal(time.toInstant().toEpochMilli()));
  }

  /** A pattern is about the written time, unless it begins with more digits than a year has. */
  static Expression like(Expression time, String pattern, ZoneId zone) {
    return pattern.matches("\\d{5}[\\d%_]*")
        ? new Expression.Like(time, pattern)
        : new Expression.Like(
            new Expression.TimeAsText(time, zone, pattern.contains(".")),
            pattern.replace('T', ' '));
  }
}
