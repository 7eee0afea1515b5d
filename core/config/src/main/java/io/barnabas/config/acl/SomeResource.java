package io.barnabas.config.acl;

import java.util.function.Predicate;

/**
 * Looks for a pattern of names that allows somebody an operation and is not outweighed by one that
 * denies it. As in Kafka, an ACL counts here only for the operation that it names.
 */
record SomeResource(
    ResourceAcls acls, Requester requester, UserGroups groups, Operation operation) {
  boolean isAllowed() {
    Grants all = acls.literals().get(ResourcePattern.ANY_NAME);
    if (all != null && has(all, false)) {
      return false;
    }
    return (all != null && has(all, true))
        || acls.literals()
            .anyMatch((name, grants) -> !has(grants, false) && isAllowed(name, grants))
        || acls.prefixes().anyMatch(this::isAllowed);
  }

  private boolean isAllowed(String name, Grants grants) {
    return has(grants, true) && !isPrefixDenied(name);
  }

  private boolean isPrefixDenied(String name) {
    boolean[] isDenied = new boolean[1];
    acls.prefixes().forEachPrefix(name, grants -> isDenied[0] |= has(grants, false));
    return isDenied[0];
  }

  private boolean has(Grants grants, boolean allows) {
    Predicate<Acl> counts =
        acl -> acl.allows() == allows && acl.names(operation) && acl.host().matches(requester);
    return grants.anyFor(requester.principal(), counts) || grants.anyFor(groups, counts);
  }
}
