package io.barnabas.config.acl;

import io.barnabas.protocol.Principal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The groups that an identity provider reports for a user. ACLs name them as {@code Group:NAME}.
 *
 * @param isComplete false if the provider omitted groups, in which case the DENY ACLs of all groups
 *     apply
 */
public record UserGroups(Set<Principal> principals, boolean isComplete) {
  public static final String TYPE = "Group";
  public static final UserGroups NONE = new UserGroups(Set.of(), true);
  public static final UserGroups UNKNOWN = new UserGroups(Set.of(), false);

  /**
   * Reads the groups from a token's claims; empty if the claim is absent.
   *
   * @param claim a name, or a path such as {@code realm_access.roles}
   */
  public static Optional<UserGroups> fromClaims(Map<?, ?> claims, String claim) {
    String path = claim.startsWith("$.") ? claim.substring(2) : claim;
    if ((claims.get("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(path))
        || (path.equals("groups") && claims.containsKey("hasgroups"))) {
      return Optional.of(UNKNOWN);
    }
    return Optional.ofNullable(find(claims, path))
        .map(it -> of(it instanceof Collection<?> list ? list : List.of(it)));
  }

  private static UserGroups of(Collection<?> names) {
    return names.stream().allMatch(it -> it instanceof String || it instanceof Number)
        ? new UserGroups(
            names.stream()
                .map(it -> new Principal(TYPE, it.toString()))
                .collect(Collectors.toUnmodifiableSet()),
            true)
        : UNKNOWN;
  }

  /** A claim's own name may contain dots, as the URLs of Auth0 do. */
  private static @Nullable Object find(Map<?, ?> claims, String path) {
    Object found = claims.get(path);
    for (int dot = path.indexOf('.'); found == null && dot > 0; dot = path.indexOf('.', dot + 1)) {
      if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
        found = find(inner, path.substring(dot + 1));
      }
    }
    return found;
  }

  /** Whether any ACL denies something to one of these groups. Reads all ACLs. */
  public boolean areDeniedAnything(Acls acls) {
    return !isEmpty()
        && acls.byId().values().stream().anyMatch(it -> !it.allows() && areNamedBy(it));
  }

  /**
   * Whether a DENY ACL for one of these groups overlaps a resource that the user is allowed
   * regardless of groups. Reads all ACLs.
   */
  public boolean restrict(Principal user, Acls acls) {
    List<ResourcePattern> denied =
        isEmpty()
            ? List.of()
            : acls.byId().values().stream()
                .filter(it -> !it.allows() && areNamedBy(it))
                .map(Acl::resource)
                .distinct()
                .toList();
    return !denied.isEmpty()
        && acls.byId().values().stream()
            .filter(
                it ->
                    it.allows()
                        && (it.principal().equals(user) || it.principal().equals(Acl.EVERYBODY)))
            .anyMatch(
                own ->
                    denied.stream()
                        .anyMatch(it -> covers(it, own.resource()) || covers(own.resource(), it)));
  }

  private static boolean covers(ResourcePattern wide, ResourcePattern narrow) {
    return wide.type() == narrow.type()
        && (wide.isPrefix()
            ? narrow.name().startsWith(wide.name())
            : (wide.name().equals(ResourcePattern.ANY_NAME) || wide.name().equals(narrow.name())));
  }

  boolean isEmpty() {
    return isComplete && principals.isEmpty();
  }

  boolean areNamedBy(Acl acl) {
    return principals.contains(acl.principal())
        || (!isComplete && !acl.allows() && acl.principal().type().equals(TYPE));
  }
}
