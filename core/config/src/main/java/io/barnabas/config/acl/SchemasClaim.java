package io.barnabas.config.acl;

import io.barnabas.protocol.Principal;
import io.barnabas.protocol.SchemasTopic;

/**
 * Records that {@code _schemas} belongs to Barnabas's schema registry. A change to that topic
 * bypasses the subjects' ACLs, so an ACL on all topics then does not allow it. Without the claim,
 * another registry may depend on such an ACL.
 */
public final class SchemasClaim {
  /**
   * The claim is an ACL that allows nothing. So every node has it, and only an administrator can
   * delete it. On the topic itself it would end allow.everyone.if.no.acl.found there.
   */
  public static final Acl ACL =
      new Acl(
          new ResourcePattern(ResourceType.USER, "Registry:" + SchemasTopic.NAME, false),
          new Principal("Registry", SchemasTopic.NAME),
          HostPattern.of("*"),
          Operation.DESCRIBE_TOKENS,
          true);

  private SchemasClaim() {}

  static boolean covers(Acls acls, Operation operation, ResourceType type, String name) {
    return type == ResourceType.TOPIC
        && name.equals(SchemasTopic.NAME)
        && changesTopic(operation)
        && acls.contains(ACL);
  }

  /** Whether the operation can add or remove records, directly or through the topic's configs. */
  public static boolean changesTopic(Operation operation) {
    return switch (operation) {
      case ALL, WRITE, DELETE, ALTER, ALTER_CONFIGS -> true;
      default -> false;
    };
  }
}
