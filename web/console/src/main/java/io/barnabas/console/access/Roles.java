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
        revoke(principal, withoutNeededDenials(rulesOf(old), ownAllowances(principal, kept)), kept);
        revoke(principal, Set.of(old.badge()), Set.of());
      }
    }
  }

  /** A denial that limits other ACLs may have been given by hand too. */
  private static Set<Rule> withoutNeededDenials(Set<Rule> old, List<Rule> allowances) {
    return old.stream()
        .filter(rule -> !rule.denies() || allowances.stream().noneMatch(rule::overlaps))
        .collect(toSet());
  }

  /**
   * What allows a principal something besides its roles, of which a broken-off change leaves two.
   */
  private List<Rule> ownAllowances(String principal, Set<Rule> ofNewRole) {
    Set<Rule> own = new HashSet<>(held(principal));
    own.removeAll(ofNewRole);
    Arrays.stream(Role.values())
        .filter(role -> held(principal).contains(role.badge()))
        .forEach(role -> own.removeAll(rulesOf(role)));
    own.addAll(held(EVERYBODY));
    Stream.of(principal, EVERYBODY)
        .forEach(it -> own.addAll(forSomeHosts.getOrDefault(it, Set.of())));
    return own.stream().filter(rule -> !rule.denies()).toList();
  }

  /** Other denials than its role's stay: it may still get in by a certificate or a ticket. */
  void remove(String principal) {
    assign(principal, null);
    admin.delete(
        List.of(
            new DeleteAclsFilter()
                .principalFilter(principal)
                .permissionType(Acl.ALLOW_ID)
                .resourceTypeFilter(AclFilter.ANY)
                .patternTypeFilter(AclFilter.ANY)
                .operation(AclFilter.ANY)
                .resourceNameFilter(null)
                .hostFilter(null)));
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
    revoke(role.principal(), held(role.principal()), wanted);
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
