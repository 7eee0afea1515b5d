package io.barnabas.metadata.acl;

import org.pcollections.PVector;

/** Gathers what the ACLs say about one operation of one requester. */
final class Verdict {
  private final Requester requester;
  private final Operation operation;
  private boolean hasAcls;
  private boolean isAllowed;
  private boolean isDenied;

  Verdict(Requester requester, Operation operation) {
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
