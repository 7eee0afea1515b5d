package io.barnabas.observability.status;

import java.util.List;

/**
 * The process that a console runs in: it knows the users, and keeps the audit log. Any thread but a
 * shard's may call.
 */
public interface ConsoleHost {
  /** Who logged in here, was refused, or changed something lately; the newest first. */
  List<AuditEvent> audit();

  /** Who may use the console besides its administrator. */
  Accounts accounts();

  /** Notes what a visitor of the console does, without any values that are set. */
  void note(AuditEvent.Kind kind, String user, String host, String what, String cluster);

  /** The same for what concerns the console itself, or this node's cluster. */
  default void note(AuditEvent.Kind kind, String user, String host, String what) {
    note(kind, user, host, what, "");
  }
}
