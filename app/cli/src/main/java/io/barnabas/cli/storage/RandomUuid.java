package io.barnabas.cli.storage;

import io.barnabas.protocol.primitive.Uuid;
import java.util.UUID;

/** Makes ids for clusters and directories. */
public final class RandomUuid {
  private RandomUuid() {}

  /** A random id that does not begin with a dash, so that it can be given to an option. */
  public static Uuid next() {
    return Uuid.random(UUID::randomUUID);
  }
}
