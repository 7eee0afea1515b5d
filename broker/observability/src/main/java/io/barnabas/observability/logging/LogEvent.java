package io.barnabas.observability.logging;

import org.jspecify.annotations.Nullable;

/** One call of a logger. Its texts may hold anything that a client has sent. */
public record LogEvent(
    long timeMs,
    LogLevel level,
    String thread,
    String logger,
    String message,
    @Nullable Throwable failure) {}
