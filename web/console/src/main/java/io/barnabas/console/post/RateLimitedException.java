package io.barnabas.console.post;

import java.io.IOException;

/** Thrown when a channel's rate limit is exceeded. */
final class RateLimitedException extends IOException {
  private static final long serialVersionUID = 1;

  private final long retryAfterMs;

  RateLimitedException(String message, long retryAfterMs) {
    super("rate limited: " + message);
    this.retryAfterMs = retryAfterMs;
  }

  long retryAfterMs() {
    return retryAfterMs;
  }
}
