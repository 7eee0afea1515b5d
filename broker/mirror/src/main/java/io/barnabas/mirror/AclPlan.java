package io.barnabas.mirror;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.HostPattern;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Decides which of the source's ACLs a link copies, and which earlier copies it revokes. A copied
 * ACL never grants access to the cluster resource or to this cluster's own topics, and is copied
 * together with the DENY ACLs that restrict it.
 */
final class AclPlan {
  /** Limits the number of ACLs, which grows when wildcards are expanded into literal names. */
  private static final int MAX_ACLS = 20_000;

  private final Scope scope;
  private final Set<Acl> source = new LinkedHashSet<>();

  /** Resources on which the source has a DENY ACL that this cluster cannot enforce. */
  private final List<ResourcePattern> blocked = new ArrayList<>();

  /** Promoted topics with a DENY ACL that is not copied. No new ALLOW ACL may cover them. */
  private final NavigableSet<String> denied = new TreeSet<>();

  private final Set<Acl> wanted = new LinkedHashSet<>();
  private final List<Acl> revoked = new ArrayList<>();
  private final List<Note> notes = new ArrayList<>();

  /**
   * The resources that a link covers.
   *
   * @param mirrors the link's topics that are not promoted
   * @param own this cluster's other topics, except internal topics
   * @param groups the groups whose offsets are copied
   */
  record Scope(
      NavigableSet<String> mirrors,
      Set<String> promoted,
      NavigableSet<String> own,
      Predicate<String> groupFilter,
      NavigableSet<String> groups) {}

  /** Builds the plan. {@code copies} are the local ACLs that the link has created. */
  AclPlan(List<DescribeAclsResource> described, Set<Acl> copies, Scope scope) {
    this.scope = scope;
    described.forEach(this::read);
    for (Acl copy : copies) {
      if (isBacked(copy)) {
        wanted.add(copy);
      } else if (isOn(copy, scope.promoted)) {
        notes.add(note(copy, "the source has revoked it; it stays here, as the topic is promoted"));
      } else {
        revoked.add(copy);
      }
    }
    source.stream()
        .filter(it -> !it.allows() && isOn(it, scope.promoted) && !wanted.contains(it))
        .forEach(it -> denied.add(it.resource().name()));
    source.stream().filter(Acl::allows).forEach(this::grant);
    List<ResourcePattern> wide =
        wanted.stream()
            .filter(Acl::allows)
            .map(Acl::resource)
            .filter(AclPlan::isWide)
            .distinct()
            .toList();
    source.stream().filter(it -> !it.allows()).forEach(it -> deny(it, wide));
    for (Acl acl : wanted) {
      if (acl.allows() && acl.resource().type() == ResourceType.TOPIC && isAny(acl.resource())) {
        notes.add(
            note(acl, "it is copied as a wildcard, so it also covers topics created here later"));
      }
    }
  }

  Set<Acl> wanted() {
    return wanted;
  }

  List<Acl> revoked() {
    return revoked;
  }

  List<Note> notes() {
    return notes;
  }

  /** Whether the ACL grants access to a mirror topic that the source does not grant. */
  boolean exceedsSource(Acl acl) {
    return acl.allows() && isOn(acl, scope.mirrors) && !isBacked(acl);
  }

  private void read(DescribeAclsResource resource) {
    ResourceType type = ResourceType.forId(resource.resourceType());
    boolean isPrefix = resource.patternType() == ResourcePattern.PREFIXED_ID;
    boolean isKnownPattern = isPrefix || resource.patternType() == ResourcePattern.LITERAL_ID;
    for (var entry : resource.acls()) {
      Operation operation = Operation.forId(entry.operation());
      boolean allows = entry.permissionType() == Acl.ALLOW_ID;
      if (type != null
          && operation != null
          && isKnownPattern
          && entry.principal().startsWith("User:")) {
        source.add(
            new Acl(
                new ResourcePattern(type, resource.resourceName(), isPrefix),
                Principal.parse(entry.principal()),
                HostPattern.of(entry.host()),
                operation,
                allows));
        continue;
      }
      notes.add(
          new Note(
              "acl",
              entry.principal() + " on " + resource.resourceName(),
              "its kind of principal, resource or operation is unknown here"));
      if (type != null && !allows) {
        blocked.add(
            new ResourcePattern(
                type,
                isKnownPattern ? resource.resourceName() : ResourcePattern.ANY_NAME,
                isPrefix));
      }
    }
  }

  /** Whether the source has this ACL, or a wildcard or prefix ACL from which it was expanded. */
  private boolean isBacked(Acl acl) {
    String name = acl.resource().name();
    if (!acl.allows()) {
      return source.contains(acl);
    }
    return !isBlocked(acl)
        && (source.contains(acl)
            || (!isWide(acl.resource())
                && (source.contains(on(acl, ResourcePattern.ANY_NAME, false))
                    || IntStream.rangeClosed(1, name.length())
                        .anyMatch(end -> source.contains(on(acl, name.substring(0, end), true))))));
  }

  private boolean isBlocked(Acl acl) {
    return blocked.stream().anyMatch(it -> overlap(it, acl.resource()));
  }

  private void grant(Acl acl) {
    ResourcePattern resource = acl.resource();
    if (wanted.contains(acl) || !isInScope(acl)) {
      return;
    }
    boolean isTopic = resource.type() == ResourceType.TOPIC;
    // A cluster with topics of its own has its own groups and transactional ids too.
    boolean reachesOwn =
        isTopic
            ? !covered(resource, scope.own).isEmpty() || !covered(resource, denied).isEmpty()
            : isWide(resource) && !scope.own.stream().allMatch(SchemasTopic.NAME::equals);
    Set<String> names =
        resource.type() == ResourceType.TRANSACTIONAL_ID
            ? Set.of()
            : covered(resource, isTopic ? scope.mirrors : scope.groups);
    if (isBlocked(acl)) {
      notes.add(note(acl, "a DENY ACL that restricts it can't be copied"));
    } else if (wanted.size() + (reachesOwn ? names.size() : 1) > MAX_ACLS) {
      notes.add(note(acl, "a link copies at most " + MAX_ACLS + " ACLs"));
    } else if (reachesOwn) {
      names.stream()
          .filter(it -> !it.equals(ResourcePattern.ANY_NAME))
          .forEach(it -> expand(acl, it));
      notes.add(
          note(
              acl,
              "it would also cover this cluster's own resources, so it is copied only for %d mirrored names"
                  .formatted(names.size())));
    } else {
      wanted.add(acl);
    }
  }

  /** An ACL that names {@code _schemas} would allow the changes that a wildcard does not. */
  private void expand(Acl acl, String name) {
    Acl literal = on(acl, name, false);
    if (!isAny(acl.resource())
        || !isOn(literal, Set.of(SchemasTopic.NAME))
        || !SchemasClaim.changesTopic(acl.operation())) {
      wanted.add(literal);
    } else if (!wanted.contains(literal)) {
      notes.add(note(acl, "it is not copied for " + name + ", which needs an ACL that names it"));
    }
  }

  private void deny(Acl acl, List<ResourcePattern> granted) {
    if (isOn(acl, scope.promoted)) {
      if (!wanted.contains(acl)) {
        notes.add(note(acl, "the topic is promoted"));
      }
    } else if (isInScope(acl) || granted.stream().anyMatch(it -> overlap(it, acl.resource()))) {
      wanted.add(acl);
    }
  }

  private boolean isInScope(Acl acl) {
    ResourcePattern resource = acl.resource();
    return switch (resource.type()) {
      case TOPIC -> !covered(resource, scope.mirrors).isEmpty();
      case GROUP -> isWide(resource) || scope.groupFilter.test(resource.name());
      case TRANSACTIONAL_ID -> true;
      case CLUSTER, DELEGATION_TOKEN, USER -> {
        notes.add(note(acl, "only ACLs on topics, groups and transactional ids are copied"));
        yield false;
      }
    };
  }

  private static Set<String> covered(ResourcePattern pattern, NavigableSet<String> names) {
    String name = pattern.name();
    return isAny(pattern)
        ? names
        : names.subSet(name, true, pattern.isPrefix() ? name + Character.MAX_VALUE : name, true);
  }

  private static boolean overlap(ResourcePattern one, ResourcePattern other) {
    return one.type() == other.type() && (one.covers(other.name()) || other.covers(one.name()));
  }

  private static boolean isAny(ResourcePattern pattern) {
    return !pattern.isPrefix() && pattern.name().equals(ResourcePattern.ANY_NAME);
  }

  private static boolean isWide(ResourcePattern pattern) {
    return pattern.isPrefix() || isAny(pattern);
  }

  private static boolean isOn(Acl acl, Set<String> topics) {
    return acl.resource().type() == ResourceType.TOPIC
        && !acl.resource().isPrefix()
        && topics.contains(acl.resource().name());
  }

  private static Acl on(Acl acl, String name, boolean isPrefix) {
    return new Acl(
        new ResourcePattern(acl.resource().type(), name, isPrefix),
        acl.principal(),
        acl.host(),
        acl.operation(),
        acl.allows());
  }

  static Note note(Acl acl, String reason) {
    return new Note("acl", text(acl), reason);
  }

  static String text(Acl acl) {
    ResourcePattern resource = acl.resource();
    return (acl.allows() ? "ALLOW " : "DENY ")
        + acl.principal()
        + " from "
        + acl.host().text()
        + " "
        + acl.operation()
        + " on "
        + resource.type()
        + (resource.isPrefix() ? " prefix " : " ")
        + resource.name();
  }
}
