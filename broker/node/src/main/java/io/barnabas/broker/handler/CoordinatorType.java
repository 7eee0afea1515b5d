package io.barnabas.broker.handler;

import org.jspecify.annotations.Nullable;

/** What FindCoordinator may look for. */
public enum CoordinatorType {
  GROUP(0),
  TRANSACTION(1),
  SHARE(2);

  private final int keyType;

  CoordinatorType(int keyType) {
    this.keyType = keyType;
  }

  /** Null where there is none with this number. */
  public static @Nullable CoordinatorType of(byte keyType) {
    for (CoordinatorType type : values()) {
      if (type.keyType == keyType) {
        return type;
      }
    }
    return null;
  }
}
