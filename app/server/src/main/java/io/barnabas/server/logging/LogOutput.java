package io.barnabas.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.LoggingConfig;
import io.barnabas.observability.logging.LogEvent;
import io.barnabas.observability.logging.LogFormat;
import io.barnabas.observability.logging.LogLevel;
import io.barnabas.observability.logging.LogLevels;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Sends events to the terminal, and to server.log or audit.log. Thread-safe. */
final class LogOutput implements AutoCloseable {
  private final LogFormat format;
  private final @Nullable LogFiles files;

  /** Limits terminal output, because a daemon's stdout is a file that is never rolled. */
  private final AtomicLong terminalBytesLeft;

  private final PrintStream out;
  private final PrintStream err;

  LogOutput(
      LogFormat format,
      @Nullable LogFiles files,
      long maxTerminalBytes,
      PrintStream out,
      PrintStream err) {
    this.format = format;
    this.files = files;
    this.terminalBytesLeft = new AtomicLong(maxTerminalBytes);
    this.out = out;
    this.err = err;
  }

  static LogOutput terminalOnly() {
    return new LogOutput(LogFormat.TEXT, null, Long.MAX_VALUE, System.out, System.err);
  }

  static LogOutput open(LoggingConfig config, Optional<Path> directory, boolean isDaemon) {
    LogFormat format = config.isJson() ? LogFormat.JSON : LogFormat.TEXT;
    LogFiles files =
        directory
            .filter(_ -> config.maxFiles() > 0)
            .map(path -> LogFiles.open(path, config, format))
            .orElse(null);
    long maxTerminalBytes = isDaemon && files != null ? config.maxFileBytes() : Long.MAX_VALUE;
    return new LogOutput(format, files, maxTerminalBytes, System.out, System.err);
  }

  void write(LogEvent event) {
    byte[] line = format.line(event).getBytes(UTF_8);
    if (files != null) {
      (event.logger().equals(LogLevels.AUDIT) ? files.audit() : files.server()).add(line);
    }
    long left = terminalBytesLeft.getAndAdd(-line.length);
    if (left >= line.length) {
      JournalStream.write(LogLevel.WARN.admits(event.level()) ? err : out, event.level(), line);
    } else if (left >= 0) {
      out.writeBytes(
          notice(
              format,
              LogLevel.INFO,
              "This file has reached logging.max.file.bytes; the log continues in server.log and audit.log"));
    }
  }

  /** Writes plain text to the terminal in every log format, and a log line to server.log. */
  void print(LogLevel level, String message) {
    keep(level, message);
    PrintStream stream = LogLevel.WARN.admits(level) ? err : out;
    byte[] line = (message + System.lineSeparator()).getBytes(stream.charset());
    JournalStream.write(stream, level, line);
  }

  /** Writes only to server.log, regardless of log levels. */
  void keep(LogLevel level, String message) {
    if (files != null) {
      files.server().add(notice(format, level, message));
    }
  }

  long droppedLines() {
    return files == null ? 0 : files.server().droppedLines() + files.audit().droppedLines();
  }

  /** Formats a message that comes from the process itself rather than from a logger. */
  static byte[] notice(LogFormat format, LogLevel level, String message) {
    String thread = Thread.currentThread().getName();
    return format
        .line(new LogEvent(System.currentTimeMillis(), level, thread, "Barnabas", message, null))
        .getBytes(UTF_8);
  }

  @Override
  public void close() {
    if (files != null) {
      files.close();
    }
  }
}
