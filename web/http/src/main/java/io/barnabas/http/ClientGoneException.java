package io.barnabas.http;

import java.io.IOException;

/**
 * Thrown when the client has disconnected or stalled. This is not a defect, and no response can be
 * sent.
 */
public final class ClientGoneException extends IOException {
  private static final long serialVersionUID = 1;

  ClientGoneException(String message) {
    super(message);
  }
}
