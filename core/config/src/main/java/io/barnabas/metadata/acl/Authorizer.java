package io.barnabas.metadata.acl;

import java.util.Set;

/**
 * Decides who may do what, as Kafka's StandardAuthorizer does: super users may do everything; else
 * one ACL that denies outweighs all that allow; what no ACL allows is denied. Immutable; any shard
 * may ask.
 *
 * <p>In one thing Kafka differs: it overlooks the ACLs on all names where a name begins with an
 * asterisk and has more behind it.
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
    return isSuperUser(requester)
        || new Verdict(requester, operation).of(acls.of(type), name, allowsWithoutAcls);
  }

  /** Whether somebody needs no ACL. */
  public boolean isSuperUser(Requester requester) {
    return !superUsers.isEmpty() && superUsers.contains(requester.principal().toString());
  }

  /** Whether there can be a resource of the type to which somebody may do an operation. */
  public boolean allowsSome(
      Acls acls, Requester requester, Operation operation, ResourceType type) {
    return allows(acls, requester, operation, type, SOME_NAME)
        || new SomeResource(acls.of(type), requester, operation).isAllowed();
  }
}
