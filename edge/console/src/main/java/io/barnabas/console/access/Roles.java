package io.barnabas.console.access;

import static java.util.Comparator.comparing;

import io.barnabas.client.admin.AclAdmin;
import io.barnabas.protocol.message.DescribeAclsResponse.AclDescription;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes roles, which are nothing but ACLs: each user has a copy of the rules of its
 * role. What says how things were is changed last, so a change that breaks off can be repeated.
 */
final class Roles {
  private final AclAdmin admin;
  private final Map<String, Set<Rule>> rules = new HashMap<>();
  private final Map<String, Integer> aclCounts = new HashMap<>();

  /** Reads all ACLs; good for one change. */
  Roles(AclAdmin admin) {
    this.admin = admin;
    for (DescribeAclsResource resource : admin.listAll()) {
      for (AclDescription acl : resource.acls()) {
        aclCounts.merge(acl.principal(), 1, Integer::sum);
        Rule.of(resource, acl)
            .ifPresent(rules.computeIfAbsent(acl.principal(), _ -> new HashSet<>())::add);
      }
    }
  }

  /** All who have an ACL. */
  Set<String> principals() {
    return aclCounts.keySet();
  }

  Set<Rule> rulesOf(Role role) {
    return rules.getOrDefault(role.principal(), role.firstRules());
  }

  Optional<Role> roleOf(String principal) {
    return Arrays.stream(Role.values())
        .filter(role -> held(principal).contains(role.badge()))
        .findFirst();
  }

  /** How many of its ACLs are not of its role. */
  long otherAcls(String principal) {
    return aclCounts.getOrDefault(principal, 0)
        - roleOf(principal)
            .map(role -> 1 + rulesOf(role).stream().filter(held(principal)::contains).count())
            .orElse(0L);
  }

  /** Gives somebody a role instead of the one it has; null for none. */
  void assign(String principal, @Nullable Role wanted) {
    Set<Rule> kept = wanted == null ? Set.of() : rulesOf(wanted);
    if (wanted != null) {
      grant(wanted.principal(), kept);
      grant(principal, Set.of(wanted.badge()));
      grant(principal, kept);
    }
    for (Role old : Role.values()) {
      if (old != wanted && held(principal).contains(old.badge())) {
        revoke(principal, rulesOf(old), kept);
        revoke(principal, Set.of(old.badge()), Set.of());
      }
    }
  }

  /** Changes a role for all who have it. */
  void edit(Role role, Set<Rule> wanted) {
    grant(role.principal(), wanted);
    for (String principal : principals()) {
      if (held(principal).contains(role.badge())) {
        grant(principal, wanted);
        revoke(principal, rulesOf(role), wanted);
      }
    }
    revoke(role.principal(), rulesOf(role), wanted);
  }

  private Set<Rule> held(String principal) {
    return rules.getOrDefault(principal, Set.of());
  }

  /** Denials come first and go last, so a change that breaks off never allows too much. */
  private void grant(String principal, Set<Rule> granted) {
    admin.create(
        granted.stream()
            .sorted(comparing(Rule::denies).reversed())
            .map(rule -> rule.creation(principal))
            .toList());
  }

  private void revoke(String principal, Set<Rule> old, Set<Rule> kept) {
    admin.delete(
        old.stream()
            .filter(rule -> !kept.contains(rule))
            .sorted(comparing(Rule::denies))
            .map(rule -> rule.deletion(principal))
            .toList());
  }
}
