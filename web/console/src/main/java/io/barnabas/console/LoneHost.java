package io.barnabas.console;

import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.ConsoleHost;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hosts a console that runs without a broker. It has no users but the administrator. */
final class LoneHost implements ConsoleHost, Accounts {
  private static final Logger log = LoggerFactory.getLogger("audit");
  private static final int MAX_EVENTS = 1_000;
  private static final int MAX_CHARS = 500;

  private final Deque<AuditEvent> events = new ArrayDeque<>();

  @Override
  public synchronized List<AuditEvent> audit() {
    return List.copyOf(events);
  }

  @Override
  public synchronized void note(AuditEvent.Kind kind, String user, String host, String what) {
    AuditEvent event =
        new AuditEvent(
            System.currentTimeMillis(), kind, "User:" + tamed(user), host, tamed(what), 1);
    log.info("{} {} from {}: {}", kind, event.principal(), host, event.what());
    events.addFirst(event);
    if (events.size() > MAX_EVENTS) {
      events.removeLast();
    }
  }

  /** Strangers choose these texts, and must not forge lines with them. */
  private static String tamed(String text) {
    return text.substring(0, Math.min(MAX_CHARS, text.length())).replaceAll("\\p{Cntrl}", "?");
  }

  @Override
  public Accounts accounts() {
    return this;
  }

  @Override
  public boolean isEmpty() {
    return true;
  }

  @Override
  public boolean accepts(String user, String password) {
    return false;
  }
}
