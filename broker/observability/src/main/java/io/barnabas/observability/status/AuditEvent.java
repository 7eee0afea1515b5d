package io.barnabas.observability.status;

/**
 * Something that somebody did, or was not allowed to do.
 *
 * @param timeMs when it was last
 * @param principal who, as {@code User:ann}
 * @param host from which address
 * @param what in words, without any values that were set
 * @param count how often, where it came again
 */
public record AuditEvent(
    long timeMs, Kind kind, String principal, String host, String what, long count) {
  /** Kinds of events. */
  public enum Kind {
    /** Somebody said who it is, and was believed. */
    LOGGED_IN,
    /** Somebody was not believed. */
    NOT_LOGGED_IN,
    /** Somebody asked for what it may not do. */
    REFUSED,
    /** Somebody changed something, or may have if the text says "unconfirmed". */
    CHANGED
  }
}
