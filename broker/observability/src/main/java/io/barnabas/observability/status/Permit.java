package io.barnabas.observability.status;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;

/** Says what one visitor may do, in the terms of ACLs. */
@FunctionalInterface
public interface Permit {
  Permit EVERYTHING = (_, _, _) -> true;
  Permit NOTHING = (_, _, _) -> false;

  boolean allows(Operation operation, ResourceType type, String name);

  /** The resource that a refusal names. For a schedule topic that may be its target. */
  default String deniedName(Operation operation, ResourceType type, String name) {
    return name;
  }

  /** Who may alter the cluster can give itself every other right. */
  default boolean isOfAdministrator() {
    return allows(Operation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
  }
}
