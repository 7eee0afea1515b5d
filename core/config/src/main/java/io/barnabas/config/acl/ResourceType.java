package io.barnabas.config.acl;

import static io.barnabas.config.acl.Operation.ALTER;
import static io.barnabas.config.acl.Operation.ALTER_CONFIGS;
import static io.barnabas.config.acl.Operation.CLUSTER_ACTION;
import static io.barnabas.config.acl.Operation.CREATE;
import static io.barnabas.config.acl.Operation.CREATE_TOKENS;
import static io.barnabas.config.acl.Operation.DELETE;
import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.Operation.DESCRIBE_CONFIGS;
import static io.barnabas.config.acl.Operation.DESCRIBE_TOKENS;
import static io.barnabas.config.acl.Operation.IDEMPOTENT_WRITE;
import static io.barnabas.config.acl.Operation.READ;
import static io.barnabas.config.acl.Operation.TWO_PHASE_COMMIT;
import static io.barnabas.config.acl.Operation.WRITE;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Kinds of things that permissions are about, with Kafka's ids. */
public enum ResourceType {
  TOPIC(2),
  GROUP(3),
  /** The cluster itself, whose only name is {@link #CLUSTER_NAME}. */
  CLUSTER(4),
  TRANSACTIONAL_ID(5),
  DELEGATION_TOKEN(6),
  USER(7);

  public static final String CLUSTER_NAME = "kafka-cluster";

  private final byte id;

  ResourceType(int id) {
    this.id = (byte) id;
  }

  /** The id on the wire and in records. */
  public byte id() {
    return id;
  }

  /** What can be done to resources of the type, but for ALL. */
  public List<Operation> operations() {
    return switch (this) {
      case TOPIC ->
          List.of(READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
      case GROUP -> List.of(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
      case CLUSTER ->
          List.of(
              CREATE,
              ALTER,
              DESCRIBE,
              CLUSTER_ACTION,
              DESCRIBE_CONFIGS,
              ALTER_CONFIGS,
              IDEMPOTENT_WRITE);
      case TRANSACTIONAL_ID -> List.of(WRITE, DESCRIBE, TWO_PHASE_COMMIT);
      case DELEGATION_TOKEN -> List.of(DESCRIBE);
      case USER -> List.of(CREATE_TOKENS, DESCRIBE_TOKENS);
    };
  }

  /** The type of an id, null where there is none. */
  public static @Nullable ResourceType forId(byte id) {
    for (ResourceType type : values()) {
      if (type.id == id) {
        return type;
      }
    }
    return null;
  }
}
