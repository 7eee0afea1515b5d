package io.barnabas.cli.acls;

import io.barnabas.config.acl.Operation;

/** Who is allowed an operation, or denied it; printed as Kafka's tool does. */
record Entry(String principal, String host, Operation operation, boolean allows) {
  @Override
  public String toString() {
    return "(principal=%s, host=%s, operation=%s, permissionType=%s)"
        .formatted(principal, host, operation, allows ? "ALLOW" : "DENY");
  }
}
