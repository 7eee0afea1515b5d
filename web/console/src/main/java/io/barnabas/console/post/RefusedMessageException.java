package io.barnabas.console.post;

import java.io.IOException;

/**
 * A channel has responded, and has refused a message. Its content or the channel may be at fault.
 */
final class RefusedMessageException extends IOException {
  private static final long serialVersionUID = 1;

  RefusedMessageException(String reason) {
    super(reason);
  }
}
