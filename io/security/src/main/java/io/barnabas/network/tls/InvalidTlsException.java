package io.barnabas.network.tls;

/** A key or certificate can't be used; the message is for whoever set it. */
public final class InvalidTlsException extends RuntimeException {
  InvalidTlsException(String message) {
    super(message);
  }

  InvalidTlsException(String message, Throwable cause) {
    this(message, cause, "");
  }

  InvalidTlsException(String message, Throwable cause, String remedy) {
    super(
        message + ": " + (cause.getMessage() == null ? cause : cause.getMessage()) + remedy, cause);
  }
}
