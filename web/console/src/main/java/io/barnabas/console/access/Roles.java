package io.barnabas.console.access;

import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.AclFilter;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DescribeAclsResponse.AclDescription;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes roles, which are nothing but ACLs: each user has a copy of the rules of its
 * role. What says how things were is changed last, so a change that breaks off can be repeated.
 */
final class Roles {
  private static final String EVERYBODY = Acl.EVERYBODY.toString();

  /**
   * Before a principal, marks its ACLs that it had before a role gave it the same. Nobody logs in
   * under this type.
   */
  private static final String MANUAL = "Manual:";

  private final AclAdmin admin;
  private final Map<String, Set<Rule>> rules = new HashMap<>();
  private final Map<String, Set<Rule>> forSomeHosts = new HashMap<>();
  private final Map<String, Integer> aclCounts = new HashMap<>();

  /** Reads all ACLs; good for one change. */
  Roles(AclAdmin admin) {
    this.admin = admin;
    for (DescribeAclsResource resource : admin.listAll()) {
      for (AclDescription acl : resource.acls()) {
        aclCounts.merge(acl.principal(), 1, Integer::sum);
        Map<String, Set<Rule>> byPrincipal = acl.host().equals("*") ? rules : forSomeHosts;
        Rule.of(resource, acl)
            .ifPresent(byPrincipal.computeIfAbsent(acl.principal(), _ -> new HashSet<>())::add);
      }
    }
  }

  /** All who have an ACL. */
  Set<String> principals() {
    return aclCounts.keySet();
  }

  /** Denials alone are what is left of a first change that broke off. */
  Set<Rule> rulesOf(Role role) {
    Set<Rule> stored = held(role.principal());
    return stored.stream().allMatch(Rule::denies)
        ? Stream.concat(role.firstRules().stream(), stored.stream()).collect(toSet())
        : stored;
  }

  Optional<Role> roleOf(String principal) {
    return Arrays.stream(Role.values())
        .filter(role -> held(principal).contains(role.badge()))
        .findFirst();
  }

  /** The rules that a principal has only through a role. */
  private Set<Rule> givenBy(Role role, String principal) {
    return rulesOf(role).stream()
        .filter(it -> held(principal).contains(it) && !held(MANUAL + principal).contains(it))
        .collect(toSet());
  }

  private boolean holds(String principal, Role role) {
    return held(principal).contains(role.badge());
  }

  private List<String> holdersOf(Role role) {
    return principals().stream().filter(it -> holds(it, role)).toList();
  }

  /** How many of its ACLs are not of its role. */
  long otherAcls(String principal) {
    return aclCounts.getOrDefault(principal, 0)
        - roleOf(principal).map(role -> 1L + givenBy(role, principal).size()).orElse(0L);
  }

  /** How many of those deny. */
  long otherDenials(String principal) {
    Set<Rule> ofRole = roleOf(principal).map(role -> givenBy(role, principal)).orElse(Set.of());
    return Stream.concat(
            held(principal).stream().filter(it -> !ofRole.contains(it)),
            forSomeHosts.getOrDefault(principal, Set.of()).stream())
        .filter(Rule::denies)
        .count();
  }

  /** Whether a rule would be the first ACL on some resource. */
  boolean coverNewResources(Set<Rule> added) {
    List<Rule> stored =
        Stream.of(rules, forSomeHosts)
            .flatMap(it -> it.values().stream())
            .flatMap(Set::stream)
            .toList();
    return added.stream().anyMatch(rule -> stored.stream().noneMatch(it -> it.spans(rule)));
  }

  /** Gives somebody a role instead of the one it has; null for none. */
  void assign(String principal, @Nullable Role wanted) {
    Set<Rule> kept = wanted == null ? Set.of() : rulesOf(wanted);
    List<Role> old = Stream.of(Role.values()).filter(it -> holds(principal, it)).toList();
    Set<Rule> manual = new HashSet<>(held(principal));
    old.forEach(role -> manual.removeAll(givenBy(role, principal)));
    Set<Rule> marked = kept.stream().filter(manual::contains).collect(toSet());
    if (wanted != null) {
      grant(wanted.principal(), kept);
      grant(MANUAL + principal, marked);
      grant(principal, Set.of(wanted.badge()));
      grant(principal, kept);
    }
    for (Role role : old) {
      if (role != wanted) {
        Set<Rule> given = givenBy(role, principal);
        revoke(principal, withoutNeededDenials(given, ownAllowances(principal, manual)), kept);
        revoke(principal, Set.of(role.badge()), Set.of());
        forgetIfUnused(role, principal);
      }
    }
    revoke(MANUAL + principal, held(MANUAL + principal), marked);
  }

  /**
   * With allow.everyone.if.no.acl.found, even the ACLs of a role that nobody has close resources.
   */
  private void forgetIfUnused(Role role, String lastHolder) {
    if (holdersOf(role).equals(List.of(lastHolder))
        && held(role.principal()).equals(role.firstRules())) {
      revoke(role.principal(), role.firstRules(), Set.of());
    }
  }

  /** A denial that limits other ACLs may have been given by hand too. */
  private static Set<Rule> withoutNeededDenials(Set<Rule> old, List<Rule> allowances) {
    return old.stream()
        .filter(rule -> !rule.denies() || allowances.stream().noneMatch(rule::overlaps))
        .collect(toSet());
  }

  /** What allows a principal something besides its roles. */
  private List<Rule> ownAllowances(String principal, Set<Rule> manual) {
    Set<Rule> own = new HashSet<>(manual);
    own.addAll(held(EVERYBODY));
    Stream.of(principal, EVERYBODY)
        .forEach(it -> own.addAll(forSomeHosts.getOrDefault(it, Set.of())));
    return own.stream().filter(rule -> !rule.denies()).toList();
  }

  /**
   * Deletes a principal's role and the ACLs that allow it something.
   *
   * @param withDenials false where it may still get in, by a certificate or a ticket
   */
  void remove(String principal, boolean withDenials) {
    assign(principal, null);
    deleteAll(principal, Acl.ALLOW_ID);
    if (withDenials) {
      deleteAll(principal, Acl.DENY_ID);
    }
  }

  private void deleteAll(String principal, byte permission) {
    admin.delete(
        List.of(
            new DeleteAclsFilter()
                .principalFilter(principal)
                .permissionType(permission)
                .resourceTypeFilter(AclFilter.ANY)
                .patternTypeFilter(AclFilter.ANY)
                .operation(AclFilter.ANY)
                .resourceNameFilter(null)
                .hostFilter(null)));
  }

  /**
   * Adds rules to a role and removes others, for all who have it. Their other ACLs stay as they
   * are.
   */
  void edit(Role role, Set<Rule> added, Set<Rule> removed) {
    Set<Rule> before = rulesOf(role);
    for (String holder : holdersOf(role)) {
      grant(
          MANUAL + holder,
          added.stream()
              .filter(it -> !before.contains(it) && held(holder).contains(it))
              .collect(toSet()));
    }
    grant(role.principal(), Stream.concat(before.stream(), added.stream()).collect(toSet()));
    Set<Rule> dropped = removed.stream().filter(before::contains).collect(toSet());
    for (String holder : holdersOf(role)) {
      grant(holder, added);
      revoke(holder, dropped, held(MANUAL + holder));
    }
    revoke(role.principal(), dropped, Set.of());
    for (String holder : holdersOf(role)) {
      revoke(
          MANUAL + holder,
          dropped.stream().filter(held(MANUAL + holder)::contains).collect(toSet()),
          Set.of());
    }
  }

  private Set<Rule> held(String principal) {
    return rules.getOrDefault(principal, Set.of());
  }

  /** Each ACL of a request can fail by itself, so nothing is allowed before the denials hold. */
  private void grant(String principal, Set<Rule> granted) {
    for (List<Rule> step : denialsThenAllowances(granted.stream())) {
      admin.create(step.stream().map(rule -> rule.creation(principal, "*")).toList());
    }
  }

  private void revoke(String principal, Set<Rule> old, Set<Rule> kept) {
    for (List<Rule> step :
        denialsThenAllowances(old.stream().filter(rule -> !kept.contains(rule))).reversed()) {
      admin.delete(step.stream().map(rule -> rule.deletion(principal, "*")).toList());
    }
  }

  private static List<List<Rule>> denialsThenAllowances(Stream<Rule> rules) {
    Map<Boolean, List<Rule>> denying = rules.collect(partitioningBy(Rule::denies));
    return Stream.of(true, false).map(denying::get).filter(step -> !step.isEmpty()).toList();
  }
}
