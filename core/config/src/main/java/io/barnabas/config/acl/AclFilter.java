package io.barnabas.config.acl;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Chooses ACLs by what they say, in the ids of the protocol. A text that is null, and the id {@link
 * #ANY}, match everything.
 *
 * @param patternKind {@link #MATCH} for all patterns that match the name, and not only one with it
 */
public record AclFilter(
    byte resourceType,
    @Nullable String resourceName,
    byte patternKind,
    @Nullable String principal,
    @Nullable String host,
    byte operation,
    byte permission) {
  public static final byte ANY = 1;
  public static final byte MATCH = 2;

  /**
   * Refuses ids that stand for nothing.
   *
   * @throws RefusedException with INVALID_REQUEST
   */
  public void check() {
    if ((resourceType != ANY && ResourceType.forId(resourceType) == null)
        || patternKind < ANY
        || patternKind > ResourcePattern.PREFIXED_ID) {
      throw new RefusedException(ErrorCode.INVALID_REQUEST, "Unknown patternFilter.");
    }
    if ((operation != ANY && Operation.forId(operation) == null)
        || permission < ANY
        || permission > Acl.ALLOW_ID) {
      throw new RefusedException(ErrorCode.INVALID_REQUEST, "Unknown entryFilter.");
    }
  }

  public boolean matches(Acl acl) {
    // Programs that reconcile or compare all ACLs must not meet the registry's claim.
    if (principal == null && acl.equals(SchemasClaim.ACL)) {
      return false;
    }
    return isOneOf(resourceType, acl.resource().type().id())
        && matches(acl.resource())
        && isOneOf(principal, acl.principal().toString())
        && isOneOf(host, acl.host().text())
        && isOneOf(operation, acl.operation().id())
        && isOneOf(permission, acl.permissionId());
  }

  private boolean matches(ResourcePattern pattern) {
    if (patternKind != MATCH || resourceName == null) {
      return (patternKind == MATCH || isOneOf(patternKind, pattern.kindId()))
          && isOneOf(resourceName, pattern.name());
    }
    return pattern.covers(resourceName);
  }

  private static boolean isOneOf(byte wanted, byte id) {
    return wanted == ANY || wanted == id;
  }

  private static boolean isOneOf(@Nullable String wanted, String text) {
    return wanted == null || Objects.equals(wanted, text);
  }
}
