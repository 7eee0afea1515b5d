package io.barnabas.config.acl;

import io.barnabas.protocol.Principal;
import java.util.Set;

/**
 * Decides who may do what, as Kafka's StandardAuthorizer does: super users may do everything; else
 * one ACL that denies outweighs all that allow; what no ACL allows is denied. Immutable; any shard
 * may ask.
 *
 * <p>In one thing Kafka differs: it overlooks the ACLs on all names where a name begins with an
 * asterisk and has more behind it. Nor does it know the {@link SchemasClaim}.
 *
 * @param superUsers as text, {@code User:admin}
 * @param allowsWithoutAcls whether everybody may do everything to a resource that no ACL is about
 */
public record Authorizer(Set<String> superUsers, boolean allowsWithoutAcls) {
  /** A name to ask about where any would do; Kafka has the same, so that an ACL on it counts. */
  private static final String SOME_NAME = "hardcode";

  /** Whether somebody may do an operation to the resource of a name. */
  public boolean allows(
      Acls acls, Requester requester, Operation operation, ResourceType type, String name) {
    return allows(acls, requester, UserGroups.NONE, operation, type, name);
  }

  /** The same for a member of groups. A denial for the user or for any of its groups wins. */
  public boolean allows(
      Acls acls,
      Requester requester,
      UserGroups groups,
      Operation operation,
      ResourceType type,
      String name) {
    if (isSuperUser(requester) || hasSuperGroup(groups)) {
      return true;
    }
    if (!new Verdict(requester, groups, operation).of(acls.of(type), name, allowsWithoutAcls)) {
      return false;
    }
    // Nodes have ALTER on the cluster, and whoever has it could add the missing ACL.
    return !SchemasClaim.covers(acls, operation, type, name)
        || new Verdict(requester, groups, operation)
            .of(acls.of(type).withoutWildcard(), name, false)
        || allows(
            acls,
            requester,
            groups,
            Operation.ALTER,
            ResourceType.CLUSTER,
            ResourceType.CLUSTER_NAME);
  }

  private boolean hasSuperGroup(UserGroups groups) {
    if (!groups.isEmpty()) {
      for (String one : superUsers) {
        if (one.startsWith(UserGroups.TYPE) && groups.principals().contains(Principal.parse(one))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether somebody needs no ACL. */
  public boolean isSuperUser(Requester requester) {
    return !superUsers.isEmpty() && superUsers.contains(requester.principal().toString());
  }

  /** Whether there can be a resource of the type to which somebody may do an operation. */
  public boolean allowsSome(
      Acls acls, Requester requester, Operation operation, ResourceType type) {
    return allowsSome(acls, requester, UserGroups.NONE, operation, type);
  }

  public boolean allowsSome(
      Acls acls, Requester requester, UserGroups groups, Operation operation, ResourceType type) {
    return allows(acls, requester, groups, operation, type, SOME_NAME)
        || new SomeResource(acls.of(type), requester, groups, operation).isAllowed();
  }
}
