package io.barnabas.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Refuses what a client asked for, with the error code that the client is told. Refusals that bad
 * input can provoke carry no stack trace: it would cost more than all else of the answer.
 */
public class RefusedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** At three bytes each, they fit into a string of the protocol. */
  private static final int MAX_MESSAGE_CHARS = 10_000;

  private final ErrorCode error;

  /**
   * @param message what is wrong, and with what
   */
  public RefusedException(ErrorCode error, String message) {
    super(shortened(message), null, false, false);
    this.error = error;
  }

  /** Refuses because of a failure of ours, whose stack trace is kept. */
  protected RefusedException(ErrorCode error, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.error = error;
  }

  /** Refuses with INVALID_REQUEST. */
  public static RefusedException invalidRequest(String message) {
    return new RefusedException(ErrorCode.INVALID_REQUEST, message);
  }

  /** Cuts a message that quotes names of a client so that a response can carry it. */
  public static String shortened(String message) {
    return message.length() > MAX_MESSAGE_CHARS
        ? message.substring(0, MAX_MESSAGE_CHARS) + "..."
        : message;
  }

  /** Returns what the client is told. */
  public ErrorCode error() {
    return error;
  }
}
