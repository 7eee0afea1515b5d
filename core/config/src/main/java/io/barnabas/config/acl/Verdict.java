package io.barnabas.config.acl;

import org.pcollections.PVector;

/** Gathers what the ACLs say about one operation of one requester. */
final class Verdict {
  private final Requester requester;
  private final UserGroups groups;
  private final Operation operation;
  private boolean hasAcls;
  private boolean isAllowed;
  private boolean isDenied;

  Verdict(Requester requester, UserGroups groups, Operation operation) {
    this.groups = groups;
    this.requester = requester;
    this.operation = operation;
  }

  boolean of(ResourceAcls acls, String name, boolean allowsWithoutAcls) {
    acls.forEachMatch(name, this::take);
    return hasAcls ? isAllowed && !isDenied : allowsWithoutAcls;
  }

  private void take(Grants grants) {
    hasAcls = true;
    take(grants.of(requester.principal()));
    take(grants.of(Acl.EVERYBODY));
    if (!groups.isEmpty()) {
      isAllowed =
          isAllowed
              || grants.anyFor(groups, it -> it.allows() && it.concerns(requester, operation));
      isDenied =
          isDenied
              || grants.anyFor(groups, it -> !it.allows() && it.concerns(requester, operation));
    }
  }

  private void take(PVector<Acl> acls) {
    for (Acl acl : acls) {
      if (acl.concerns(requester, operation)) {
        isAllowed |= acl.allows();
        isDenied |= !acl.allows();
      }
    }
  }
}
