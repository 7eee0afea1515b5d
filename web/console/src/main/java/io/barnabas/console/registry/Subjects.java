package io.barnabas.console.registry;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.observability.status.Permit;
import io.barnabas.schema.SchemaCatalog;
import java.util.List;

/** Maps between subjects and topics. The registry uses the same mapping for authorization. */
public final class Subjects {

  private Subjects() {}

  /** T for {@code T-key} and {@code T-value}; otherwise the whole name. */
  public static String topicOf(String name) {
    return SchemaCatalog.topicOf(name);
  }

  /** The subjects that a topic may have. */
  static List<String> of(String topic) {
    return topicOf(topic).equals(topic)
        ? List.of(topic + "-key", topic + "-value", topic)
        : List.of(topic + "-key", topic + "-value");
  }

  static boolean isSeen(String subject, Permit permit) {
    return permit.allows(Operation.DESCRIBE, ResourceType.TOPIC, topicOf(subject));
  }
}
