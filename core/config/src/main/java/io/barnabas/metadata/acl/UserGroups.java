package io.barnabas.metadata.acl;

import io.barnabas.environment.Internal;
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
 * @param isComplete false if the provider left groups out; every group's denials apply then
 */
@Internal
public record UserGroups(Set<Principal> principals, boolean isComplete) {
  public static final String TYPE = "Group";
  public static final UserGroups NONE = new UserGroups(Set.of(), true);
  public static final UserGroups UNKNOWN = new UserGroups(Set.of(), false);
  public static final String WHY_UNKNOWN =
      "the token does not list the user's groups, so ACLs that deny a group could be missed. Microsoft Entra leaves them out above 200: have it send only the groups that are assigned to the application";

  /**
   * Reads the groups from a token's claims; empty if the claim is absent.
   *
   * @param claim a name, or a path such as {@code realm_access.roles}
   */
  public static Optional<UserGroups> fromClaims(Map<?, ?> claims, String claim) {
    if ((claims.get("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(claim))
        || (claim.equals("groups") && claims.containsKey("hasgroups"))) {
      return Optional.of(UNKNOWN);
    }
    return Optional.ofNullable(find(claims, claim))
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

  boolean isEmpty() {
    return isComplete && principals.isEmpty();
  }

  boolean areNamedBy(Acl acl) {
    return principals.contains(acl.principal())
        || (!isComplete && !acl.allows() && acl.principal().type().equals(TYPE));
  }
}
