package io.barnabas.observability.logging;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Formats log events. Control characters are escaped and stack trace lines are indented, so that an
 * event's text cannot forge a log line or control a terminal.
 */
public enum LogFormat {
  TEXT,
  /** One JSON object per line. */
  JSON;

  /** The length limit for a message, and separately for a stack trace. */
  static final int MAX_CHARS = 16_384;

  private static final DateTimeFormatter LOCAL_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT)
          .withZone(ZoneId.systemDefault());
  private static final DateTimeFormatter UTC_TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** Formats the event, including the trailing newline. */
  public String line(LogEvent event) {
    return switch (this) {
      case TEXT -> text(event);
      case JSON -> json(event);
    };
  }

  private static String text(LogEvent event) {
    String logger = event.logger();
    String source =
        logger.startsWith("io.barnabas.") ? logger.substring(logger.lastIndexOf('.') + 1) : logger;
    StringBuilder line = new StringBuilder(160);
    LOCAL_TIME.formatTo(Instant.ofEpochMilli(event.timeMs()), line);
    line.append(' ').append(event.level());
    escape(" [" + event.thread() + "] " + source + ": " + bounded(event.message()), false, line);
    if (event.failure() != null) {
      String separator = ": ";
      for (String part : stackTrace(event.failure()).lines().toList()) {
        escape(part.stripLeading(), false, line.append(separator));
        separator = "\n\t";
      }
    }
    return line.append('\n').toString();
  }

  private static String json(LogEvent event) {
    StringBuilder line = new StringBuilder(256);
    field("timestamp", UTC_TIME.format(Instant.ofEpochMilli(event.timeMs())), line);
    field("level", event.level().name(), line);
    field("thread", event.thread(), line);
    field("logger", event.logger(), line);
    field("message", bounded(event.message()), line);
    if (event.failure() != null) {
      field("exception", stackTrace(event.failure()), line);
    }
    return line.append("}\n").toString();
  }

  private static void field(String name, String value, StringBuilder line) {
    line.append(line.isEmpty() ? "{\"" : ",\"").append(name).append("\":\"");
    escape(value, true, line);
    line.append('"');
  }

  private static String stackTrace(Throwable failure) {
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    return bounded(trace.toString());
  }

  private static String bounded(String text) {
    return text.length() <= MAX_CHARS
        ? text
        : text.substring(0, MAX_CHARS)
            + "... ("
            + (text.length() - MAX_CHARS)
            + " characters truncated)";
  }

  private static void escape(String text, boolean isQuoted, StringBuilder line) {
    for (int at = 0; at < text.length(); ) {
      int c = text.codePointAt(at);
      at += Character.charCount(c);
      if (c == '\n') {
        line.append("\\n");
      } else if (isQuoted && (c == '"' || c == '\\')) {
        line.append('\\').append((char) c);
      } else if (isPrintable(c)) {
        line.appendCodePoint(c);
      } else {
        for (char unit : Character.toChars(c)) {
          line.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      }
    }
  }

  private static boolean isPrintable(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }
}
