package io.barnabas.server.logging;

import io.barnabas.observability.logging.LogEvent;
import io.barnabas.observability.logging.LogLevel;
import io.barnabas.observability.logging.LogLevels;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** An SLF4J logger that forwards events at or above its level. */
final class BrokerLogger extends LegacyAbstractLogger {
  private static final long serialVersionUID = 1L;

  private final transient LogLevels.Threshold threshold;
  private final transient Consumer<LogEvent> output;

  BrokerLogger(String name, LogLevels.Threshold threshold, Consumer<LogEvent> output) {
    this.name = name;
    this.threshold = threshold;
    this.output = output;
  }

  @Override
  public boolean isTraceEnabled() {
    return threshold.admits(LogLevel.TRACE);
  }

  @Override
  public boolean isDebugEnabled() {
    return threshold.admits(LogLevel.DEBUG);
  }

  @Override
  public boolean isInfoEnabled() {
    return threshold.admits(LogLevel.INFO);
  }

  @Override
  public boolean isWarnEnabled() {
    return threshold.admits(LogLevel.WARN);
  }

  @Override
  public boolean isErrorEnabled() {
    return threshold.admits(LogLevel.ERROR);
  }

  @Override
  protected @Nullable String getFullyQualifiedCallerName() {
    return null;
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level,
      @Nullable Marker marker,
      @Nullable String pattern,
      Object @Nullable [] arguments,
      @Nullable Throwable failure) {
    output.accept(
        new LogEvent(
            System.currentTimeMillis(),
            LogLevel.valueOf(level.name()),
            Thread.currentThread().getName(),
            name,
            String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments)),
            failure));
  }
}
