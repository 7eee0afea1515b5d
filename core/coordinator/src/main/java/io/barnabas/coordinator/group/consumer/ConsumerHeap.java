package io.barnabas.coordinator.group.consumer;

import io.barnabas.coordinator.runtime.HeapAccount;

/** Estimates the heap of a consumer group's parts, with their indexes and timers, in bytes. */
final class ConsumerHeap {
  private static final long GROUP_BYTES = 1_400;
  private static final long MEMBER_BYTES = 640;
  private static final long PROTOCOL_BYTES = 100;
  private static final long TOPIC_BYTES = 280;
  private static final long OWNED_PARTITION_BYTES = 128;

  private ConsumerHeap() {}

  static long ofGroup(String groupId) {
    return GROUP_BYTES + HeapAccount.bytesOfId(groupId);
  }

  static long of(ConsumerMember member) {
    return MEMBER_BYTES
        + 2 * HeapAccount.bytesOf(member.memberId())
        + of(member.metadata())
        + of(member.current().assigned())
        + of(member.current().pendingRevocation());
  }

  static long of(MemberMetadata metadata) {
    ClassicMetadata classic = metadata.classic();
    long protocols =
        classic == null
            ? 0
            : classic.protocols().stream()
                .mapToLong(
                    it ->
                        PROTOCOL_BYTES + HeapAccount.bytesOf(it.name()) + it.metadata().remaining())
                .sum();
    return protocols
        + HeapAccount.bytesOf(metadata.instanceId())
        + HeapAccount.bytesOf(metadata.rackId())
        + HeapAccount.bytesOf(metadata.client().id())
        + HeapAccount.bytesOf(metadata.client().host())
        + HeapAccount.bytesOf(metadata.subscription().topicRegex())
        + HeapAccount.bytesOfNames(metadata.subscription().topicNames());
  }

  private static long of(OwnedPartitions owned) {
    return owned.topics().values().stream()
        .mapToLong(it -> TOPIC_BYTES + OWNED_PARTITION_BYTES * it.size())
        .sum();
  }
}
