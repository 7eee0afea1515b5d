package io.barnabas.broker.security;

import io.barnabas.broker.metrics.ShardMetrics;
import io.barnabas.broker.request.ApiTable;
import io.barnabas.broker.request.RequestDispatcher;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.environment.Connection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.protocol.Principal;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves a broker's clients, and tells the audit log who has come in and who has not. */
public record ClientService(ApiTable apis, Function<Shard, ShardMetrics> metrics, AuditLog audit)
    implements Entrance.Service {
  @Override
  public FrameHandler serve(Connection connection, Principal principal) {
    return serve(connection, principal, () -> UserGroups.NONE);
  }

  @Override
  public FrameHandler serve(
      Connection connection, Principal principal, Supplier<UserGroups> groups) {
    if (!principal.equals(Principal.ANONYMOUS)) {
      audit.add(Kind.LOGGED_IN, requester(connection, principal), "login");
    }
    return new RequestDispatcher(
        apis, connection, principal, groups, metrics.apply(connection.shard()));
  }

  @Override
  public void onExpired(Connection connection) {
    metrics.apply(connection.shard()).onSessionExpired();
  }

  @Override
  public void onRefused(Connection connection, String why) {
    audit.add(Kind.NOT_LOGGED_IN, requester(connection, Principal.ANONYMOUS), why);
  }

  private static Requester requester(Connection connection, Principal principal) {
    return Requester.of(principal, connection.remoteAddress().getAddress());
  }
}
