package io.barnabas.config.acl;

import org.jspecify.annotations.Nullable;

/** What is done to a resource, with Kafka's ids. */
public enum Operation {
  ALL(2),
  READ(3),
  WRITE(4),
  CREATE(5),
  DELETE(6),
  ALTER(7),
  DESCRIBE(8),
  CLUSTER_ACTION(9),
  DESCRIBE_CONFIGS(10),
  ALTER_CONFIGS(11),
  IDEMPOTENT_WRITE(12),
  CREATE_TOKENS(13),
  DESCRIBE_TOKENS(14),
  TWO_PHASE_COMMIT(15);

  private final byte id;

  Operation(int id) {
    this.id = (byte) id;
  }

  /** The id on the wire and in records. */
  public byte id() {
    return id;
  }

  /** The operation of an id, null where there is none. */
  public static @Nullable Operation forId(byte id) {
    for (Operation operation : values()) {
      if (operation.id == id) {
        return operation;
      }
    }
    return null;
  }

  /** Whether who is allowed this may do the other too. A denial says nothing about others. */
  boolean implies(Operation other) {
    return this == other
        || this == ALL
        || switch (other) {
          case DESCRIBE -> this == READ || this == WRITE || this == DELETE || this == ALTER;
          case DESCRIBE_CONFIGS -> this == ALTER_CONFIGS;
          default -> false;
        };
  }
}
