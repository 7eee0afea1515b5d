package io.barnabas.security.login;

/** Settings of a login can't be used; the message is for whoever set them, and has no password. */
public final class InvalidLoginException extends RuntimeException {
  public InvalidLoginException(String message) {
    super(message);
  }
}
