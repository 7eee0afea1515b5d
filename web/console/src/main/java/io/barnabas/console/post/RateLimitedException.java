package io.barnabas.console.post;

import java.io.IOException;

/** Says that a channel takes no more messages for a while. */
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
