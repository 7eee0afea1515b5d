package io.barnabas.cli.acls;

import io.barnabas.config.acl.ResourceType;

/** The resources that ACLs are about, printed as Kafka's tool does. */
record Target(ResourceType type, String name, PatternKind kind) implements Comparable<Target> {
  static final Target CLUSTER =
      new Target(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME, PatternKind.LITERAL);

  @Override
  public int compareTo(Target other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    return "ResourcePattern(resourceType=%s, name=%s, patternType=%s)".formatted(type, name, kind);
  }
}
