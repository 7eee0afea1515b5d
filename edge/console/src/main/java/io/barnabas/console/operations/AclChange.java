package io.barnabas.console.operations;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.metadata.acl.Acl;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.ResourcePattern;
import io.barnabas.metadata.acl.ResourceType;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * ACLs to create or to delete, one for each operation. No part may be missing: a broker would take
 * it for "any" in a deletion.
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
    new AclAdmin(cluster).create(operations.stream().map(this::creation).toList());
  }

  void delete(Cluster cluster) {
    new AclAdmin(cluster).delete(operations.stream().map(this::deletion).toList());
  }

  private AclCreation creation(Operation operation) {
    return new AclCreation()
        .resourceType(resourceType.id())
        .resourceName(resourceName)
        .resourcePatternType(patternId())
        .principal(principal)
        .host(host)
        .operation(operation.id())
        .permissionType(permissionId());
  }

  private DeleteAclsFilter deletion(Operation operation) {
    return new DeleteAclsFilter()
        .resourceTypeFilter(resourceType.id())
        .resourceNameFilter(resourceName)
        .patternTypeFilter(patternId())
        .principalFilter(principal)
        .hostFilter(host)
        .operation(operation.id())
        .permissionType(permissionId());
  }

  private byte patternId() {
    return new ResourcePattern(resourceType, resourceName, patternType == PatternType.PREFIXED)
        .kindId();
  }

  private byte permissionId() {
    return permission == Permission.ALLOW ? Acl.ALLOW_ID : Acl.DENY_ID;
  }

  /** For the audit log. */
  String inWords() {
    return "%s %s %s on %s %s %s from %s"
        .formatted(
            permission, principal, operations, resourceType, patternType, resourceName, host);
  }
}
