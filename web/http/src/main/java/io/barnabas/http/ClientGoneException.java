package io.barnabas.http;

import java.io.IOException;

/** The client has disconnected or stalled. That is no defect, and nobody is left to tell. */
public final class ClientGoneException extends IOException {
  private static final long serialVersionUID = 1;

  ClientGoneException(String message) {
    super(message);
  }
}
