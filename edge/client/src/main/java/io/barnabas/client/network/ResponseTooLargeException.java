package io.barnabas.client.network;

import java.io.IOException;

/**
 * A broker's response is larger than its client has memory for.
 *
 * <p>Internal: applications have no use for it.
 */
public final class ResponseTooLargeException extends IOException {
  private static final long serialVersionUID = 1;

  public ResponseTooLargeException(long bytes, int maxBytes) {
    super("a response of " + bytes + " bytes is too large: the memory here allows " + maxBytes);
  }
}
