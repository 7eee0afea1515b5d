package io.barnabas.security.tls;

/** A key or certificate can't be used; the message is for whoever set it. */
public final class InvalidTlsException extends RuntimeException {
  public InvalidTlsException(String message) {
    super(message);
  }

  public InvalidTlsException(String message, Throwable cause) {
    this(message, cause, "");
  }

  public InvalidTlsException(String message, Throwable cause, String remedy) {
    super(
        message + ": " + (cause.getMessage() == null ? cause : cause.getMessage()) + remedy, cause);
  }
}
