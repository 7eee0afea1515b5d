package io.barnabas.console;

import io.barnabas.config.acl.Requester;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.ConsoleHost;
import io.barnabas.protocol.Principal;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;

/** Hosts a console that runs without a broker. It has no users but the administrator. */
final class LoneHost implements ConsoleHost, Accounts, AutoCloseable {
  private final AuditLog audit = new AuditLog(System::currentTimeMillis);

  LoneHost(Path directory) {
    audit.storeChangesIn(directory);
  }

  @Override
  public List<AuditEvent> audit() {
    return audit.latest();
  }

  @Override
  public void note(AuditEvent.Kind kind, String user, String host, String what, String cluster) {
    audit.add(
        kind, Requester.of(Principal.ofUser(user), InetAddress.ofLiteral(host)), what, cluster);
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

  @Override
  public void close() {
    audit.close();
  }
}
