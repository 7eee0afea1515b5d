package io.barnabas.config.acl;

import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.metadata.AccessControlEntryRecord;
import io.barnabas.protocol.primitive.Uuid;

/**
 * Allows somebody an operation, or denies it.
 *
 * @param principal {@link #EVERYBODY} for all users
 * @param allows false where it denies
 */
public record Acl(
    ResourcePattern resource,
    Principal principal,
    HostPattern host,
    Operation operation,
    boolean allows) {
  public static final Principal EVERYBODY = new Principal("User", "*");

  /** Kafka's ids of the two kinds of permission. */
  public static final byte DENY_ID = 2;

  public static final byte ALLOW_ID = 3;

  /** The id of its kind of permission, on the wire and in records. */
  public byte permissionId() {
    return allows ? ALLOW_ID : DENY_ID;
  }

  /** Whether it decides about an operation of somebody whose principal it has. */
  boolean concerns(Requester requester, Operation wanted) {
    return (allows ? operation.implies(wanted) : names(wanted)) && host.matches(requester);
  }

  /** Whether it is about this very operation, or all. */
  boolean names(Operation wanted) {
    return operation == wanted || operation == Operation.ALL;
  }

  /** The entry of a CreateAcls request. */
  public AclCreation toCreation() {
    return new AclCreation()
        .resourceType(resource.type().id())
        .resourceName(resource.name())
        .resourcePatternType(resource.kindId())
        .principal(principal.toString())
        .host(host.text())
        .operation(operation.id())
        .permissionType(permissionId());
  }

  /** The record that keeps it under an id. */
  public AccessControlEntryRecord toRecord(Uuid id) {
    return new AccessControlEntryRecord()
        .id(id)
        .resourceType(resource.type().id())
        .resourceName(resource.name())
        .patternType(resource.kindId())
        .principal(principal.toString())
        .host(host.text())
        .operation(operation.id())
        .permissionType(permissionId());
  }

  /**
   * Reads a record.
   *
   * @throws IllegalArgumentException where it names a kind of thing that is not known here
   */
  public static Acl of(AccessControlEntryRecord entry) {
    ResourceType type = ResourceType.forId(entry.resourceType());
    Operation operation = Operation.forId(entry.operation());
    if (type == null || operation == null) {
      throw new IllegalArgumentException(
          "The ACL %s has the resource type %d and the operation %d"
              .formatted(entry.id(), entry.resourceType(), entry.operation()));
    }
    return new Acl(
        new ResourcePattern(
            type, entry.resourceName(), entry.patternType() == ResourcePattern.PREFIXED_ID),
        Principal.parse(entry.principal()),
        HostPattern.of(entry.host()),
        operation,
        entry.permissionType() == ALLOW_ID);
  }
}
