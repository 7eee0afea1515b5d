package io.barnabas.observability.status;

import io.barnabas.config.acl.UserGroups;
import java.util.Optional;
import java.util.Set;

/** Knows who may log in. Any thread may ask. */
public interface Accounts {
  /** Whether there is nobody yet who could log in. */
  boolean isEmpty();

  /** Whether clients authenticate in any way, also by certificate, ticket or token. */
  default boolean hasAuthentication() {
    return !isEmpty();
  }

  /** Whether this is the user's password. It takes its time, so that guessing does too. */
  boolean accepts(String user, String password);

  /** Checks a password, and gives the accounts that answer for this one login. */
  default Optional<Accounts> logIn(String user, String password, String address) {
    return accepts(user, password) ? Optional.of(this) : Optional.empty();
  }

  /** What a user of the console's identity provider may do. */
  default Permit permitOfSignOn(String user, UserGroups groups, String address) {
    return Permit.NOTHING;
  }

  /** Whether the name is reserved for a user who is not from the console's identity provider. */
  default boolean isLocalName(String user) {
    return true;
  }

  /**
   * If ALLOW ACLs name a single sign-on user but do not apply, the listener whose user they may be
   * meant for.
   */
  default Optional<String> listenerSharingAclsOf(String user) {
    return Optional.empty();
  }

  /** Whether the DENY ACL of some group overlaps what the user is allowed. */
  default boolean mayBeRestrictedByGroups(String user) {
    return false;
  }

  /** Whether the cluster has, or its settings name, a password user of this name. */
  default boolean hasPasswordUser(String user) {
    return false;
  }

  /** Why the console can't replace the user's password with a SCRAM credential; empty if it can. */
  default Optional<String> whyPasswordIsFixed(String user) {
    return Optional.of("the password of " + user + " is kept outside the cluster; change it there");
  }

  /** Whether plugins have a say in logins, so that no stamp tells when a password changes. */
  default boolean hasPlugins() {
    return false;
  }

  /** What a user may do who comes from an address. */
  default Permit permitOf(String user, String address) {
    return Permit.EVERYTHING;
  }

  /** Something that changes when a user's password changes or goes. */
  default Object stampOf(String user) {
    return user;
  }

  /** The principals that need no ACL, as text. */
  default Set<String> superUsers() {
    return Set.of();
  }

  /** Whether the console may set up this user. Another program may undo that for the others. */
  default boolean mayManage(String user) {
    return true;
  }
}
