package io.barnabas.config.acl;

import io.barnabas.protocol.Principal;
import java.util.function.Predicate;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/** The ACLs of one pattern of resources, by whom they are about. Immutable. */
record Grants(PMap<Principal, PVector<Acl>> byPrincipal) {
  static final Grants NONE = new Grants(HashTreePMap.empty());

  Grants plus(Acl acl) {
    return new Grants(byPrincipal.plus(acl.principal(), of(acl.principal()).plus(acl)));
  }

  Grants minus(Acl acl) {
    PVector<Acl> rest = of(acl.principal()).minus(acl);
    return new Grants(
        rest.isEmpty()
            ? byPrincipal.minus(acl.principal())
            : byPrincipal.plus(acl.principal(), rest));
  }

  PVector<Acl> of(Principal principal) {
    PVector<Acl> acls = byPrincipal.get(principal);
    return acls == null ? TreePVector.empty() : acls;
  }

  /** Whether one that is about this principal, or about everybody, is as asked. */
  boolean anyFor(Principal principal, Predicate<Acl> condition) {
    return any(of(principal), condition) || any(of(Acl.EVERYBODY), condition);
  }

  /** Whether an ACL of one of the groups is as asked. Walks the smaller of the two sets. */
  boolean anyFor(UserGroups groups, Predicate<Acl> condition) {
    if (groups.isComplete() && groups.principals().size() <= byPrincipal.size()) {
      for (Principal group : groups.principals()) {
        if (any(of(group), condition)) {
          return true;
        }
      }
      return false;
    }
    for (PVector<Acl> acls : byPrincipal.values()) {
      if (any(acls, it -> groups.areNamedBy(it) && condition.test(it))) {
        return true;
      }
    }
    return false;
  }

  private static boolean any(PVector<Acl> acls, Predicate<Acl> condition) {
    for (Acl acl : acls) {
      if (condition.test(acl)) {
        return true;
      }
    }
    return false;
  }
}
