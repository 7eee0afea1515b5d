package io.barnabas.console.audit;

import io.barnabas.observability.status.AuditEvent;

/** Takes what the console's visitors do, for the broker's audit log. Any thread. */
@FunctionalInterface
public interface AuditSink {
  /** Notes it, without any values that were set. */
  void note(AuditEvent.Kind kind, String user, String host, String what);
}
