package io.barnabas.registry.http;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.observability.status.Permit;
import java.util.function.BooleanSupplier;

/**
 * The authenticated sender of a request. Its {@link Permit} methods are for filtering, and do not
 * write to the audit log.
 */
public final class Caller implements Permit {
  private final Requester requester;
  private final UserGroups groups;
  private final ListenerAccess access;
  private final String server;
  private final BooleanSupplier isCurrent;

  /**
   * Creates a caller without groups.
   *
   * @param server the server's name for the audit log
   * @param isCurrent whether the caller's credentials are still valid
   */
  public Caller(
      Requester requester, ListenerAccess access, String server, BooleanSupplier isCurrent) {
    this(requester, UserGroups.NONE, access, server, isCurrent);
  }

  private Caller(
      Requester requester,
      UserGroups groups,
      ListenerAccess access,
      String server,
      BooleanSupplier isCurrent) {
    this.requester = requester;
    this.groups = groups;
    this.access = access;
    this.server = server;
    this.isCurrent = isCurrent;
  }

  Caller inGroups(UserGroups joined) {
    return new Caller(requester, joined, access, server, isCurrent);
  }

  public Requester requester() {
    return requester;
  }

  @Override
  public boolean allows(Operation operation, ResourceType type, String name) {
    return access.allows(requester, groups, operation, type, name);
  }

  /**
   * Authorizes an operation on a resource that the request names, and audits a denial.
   *
   * @throws HttpError 40301 if the operation is denied
   */
  public void require(Operation operation, ResourceType type, String name) {
    if (!allows(operation, type, name)) {
      String what = "%s %s %s".formatted(operation, type, name);
      audit(Kind.REFUSED, what);
      throw new HttpError(40301, "%s is not authorized: %s".formatted(requester.principal(), what));
    }
  }

  /**
   * Rechecks the credentials during a long-running response.
   *
   * @throws HttpError 40101 if the password has changed, the user was deleted or the token has
   *     expired
   */
  public void requireCurrent() {
    if (!isCurrent.getAsBoolean()) {
      throw new HttpError(40101, "The credentials are no longer valid");
    }
  }

  /** Writes a line of the audit log, such as {@code CHANGED} and "register orders-value". */
  public void audit(Kind kind, String what) {
    access.audit(kind, requester, "%s (%s)".formatted(what, server));
  }
}
