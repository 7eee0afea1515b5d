package io.barnabas.coordinator.group.consumer;

/** A member of an {@link EpochGroup}. Immutable. */
public interface EpochMember {
  String memberId();

  int epoch();

  default boolean usesClassicProtocol() {
    return false;
  }
}
