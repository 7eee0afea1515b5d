package io.barnabas.observability.logging;

import org.jspecify.annotations.Nullable;

/** One logging call. Its strings may contain arbitrary client input. */
public record LogEvent(
    long timeMs,
    LogLevel level,
    String thread,
    String logger,
    String message,
    @Nullable Throwable failure) {}
