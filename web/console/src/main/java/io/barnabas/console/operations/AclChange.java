package io.barnabas.console.operations;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.access.Rule;
import io.barnabas.console.web.BadRequestException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * ACLs to create or delete, one per operation. Every field is required, because a broker treats a
 * missing field in a deletion as "any".
 */
record AclChange(
    String principal,
    Permission permission,
    List<Operation> operations,
    ResourceType resourceType,
    PatternType patternType,
    String resourceName,
    String host) {
  enum Permission {
    ALLOW,
    DENY
  }

  enum PatternType {
    LITERAL,
    PREFIXED
  }

  AclChange {
    if (Stream.of(principal, permission, operations, resourceType, patternType, resourceName, host)
            .anyMatch(it -> it == null || it.toString().isEmpty())
        || operations.isEmpty()
        || operations.stream().anyMatch(Objects::isNull)) {
      throw new BadRequestException(
          "an ACL needs principal, permission, operations, resourceType, patternType,"
              + " resourceName and host");
    }
    operations = operations.stream().distinct().toList();
  }

  void create(Cluster cluster) {
    new AclAdmin(cluster).create(rules().map(it -> it.creation(principal, host)).toList());
  }

  void delete(Cluster cluster) {
    var filters = rules().map(it -> it.deletion(principal, host)).toList();
    if (new AclAdmin(cluster).deleteAndCount(filters).stream().allMatch(count -> count == 0)) {
      throw new BadRequestException("there is no such ACL; it may have been deleted meanwhile");
    }
  }

  private Stream<Rule> rules() {
    boolean prefixed = patternType == PatternType.PREFIXED;
    boolean denies = permission == Permission.DENY;
    return operations.stream()
        .map(it -> new Rule(it, resourceType, resourceName, prefixed, denies));
  }

  /** Describes the change for the audit log. */
  String inWords() {
    return "%s %s %s on %s %s %s from %s"
        .formatted(
            permission, principal, operations, resourceType, patternType, resourceName, host);
  }
}
