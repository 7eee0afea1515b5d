package io.barnabas.observability.status;

/**
 * Something that somebody did, or was not allowed to do.
 *
 * @param timeMs when it was last
 * @param principal who, as {@code User:ann}
 * @param host from which address
 * @param what in words, without any values that were set
 * @param count how often, where it came again
 * @param cluster the console's name for another cluster; empty for this node's own
 */
public record AuditEvent(
    long timeMs,
    Kind kind,
    String principal,
    String host,
    String what,
    long count,
    String cluster) {
  /** The same event with another time and count. */
  public AuditEvent counted(long lastMs, long times) {
    return new AuditEvent(lastMs, kind, principal, host, what, times, cluster);
  }

  /** Kinds of events. */
  public enum Kind {
    /** Somebody said who it is, and was believed. */
    LOGGED_IN,
    /** Somebody ended a session of the console. */
    LOGGED_OUT,
    /** Somebody was not believed. */
    NOT_LOGGED_IN,
    /** Somebody asked for what it may not do. */
    REFUSED,
    /** Somebody changed something, or may have if the text says "unconfirmed". */
    CHANGED
  }
}
