package io.barnabas.console.access;

import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DescribeAclsResponse.AclDescription;
import io.barnabas.protocol.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.Optional;

/**
 * Allows or denies an operation from any host: an ACL without its principal.
 *
 * @param name {@code *} for all
 * @param prefixed whether it is about all names that begin so
 */
public record Rule(
    Operation operation, ResourceType type, String name, boolean prefixed, boolean denies) {
  public Rule {
    if (operation == null || type == null || name == null || name.isEmpty()) {
      throw new BadRequestException("a rule has an operation, a kind and a name");
    }
  }

  static Rule onAll(Operation operation, ResourceType type) {
    return new Rule(
        operation,
        type,
        type == ResourceType.CLUSTER ? ResourceType.CLUSTER_NAME : "*",
        false,
        false);
  }

  static Rule denying(Operation operation, ResourceType type, String name) {
    return new Rule(operation, type, name, false, true);
  }

  /** The rule of an ACL, whatever its hosts. */
  static Optional<Rule> of(DescribeAclsResource resource, AclDescription acl) {
    Operation operation = Operation.forId(acl.operation());
    ResourceType type = ResourceType.forId(resource.resourceType());
    return operation == null || type == null
        ? Optional.empty()
        : Optional.of(
            new Rule(
                operation,
                type,
                resource.resourceName(),
                resource.patternType() == ResourcePattern.PREFIXED_ID,
                acl.permissionType() != Acl.ALLOW_ID));
  }

  /** Whether some resource comes under both. */
  boolean overlaps(Rule other) {
    return type == other.type && (pattern().covers(other.name) || other.pattern().covers(name));
  }

  /** Whether every resource of the other comes under this one. */
  boolean spans(Rule other) {
    boolean isOnAll = name.equals("*") && !prefixed;
    return type == other.type
        && (isOnAll
            || (prefixed
                ? other.name.startsWith(name)
                : !other.prefixed && name.equals(other.name)));
  }

  /** For the audit log. */
  String inWords() {
    return "%s %s on %s %s%s"
        .formatted(denies ? "DENY" : "ALLOW", operation, type, name, prefixed ? "*" : "");
  }

  public AclCreation creation(String principal, String host) {
    return new AclCreation()
        .resourceType(type.id())
        .resourceName(name)
        .resourcePatternType(pattern().kindId())
        .principal(principal)
        .host(host)
        .operation(operation.id())
        .permissionType(denies ? Acl.DENY_ID : Acl.ALLOW_ID);
  }

  public DeleteAclsFilter deletion(String principal, String host) {
    return AclAdmin.filterOf(creation(principal, host));
  }

  private ResourcePattern pattern() {
    return new ResourcePattern(type, name, prefixed);
  }
}
