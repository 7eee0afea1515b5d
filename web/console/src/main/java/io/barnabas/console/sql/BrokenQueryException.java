package io.barnabas.console.sql;

/** A query can't be understood; the message says why. */
final class BrokenQueryException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int at;

  /**
   * @param at the character of the query where it breaks
   */
  BrokenQueryException(String message, int at) {
    super(message);
    this.at = at;
  }

  int at() {
    return at;
  }
}
