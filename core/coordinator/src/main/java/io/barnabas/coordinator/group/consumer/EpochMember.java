package io.barnabas.coordinator.group.consumer;

import io.barnabas.environment.Internal;

/** A member of an {@link EpochGroup}. Immutable. */
@Internal
public interface EpochMember {
  String memberId();

  int epoch();

  default boolean usesClassicProtocol() {
    return false;
  }
}
