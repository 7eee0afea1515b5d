package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.consumer.EpochMember;
import io.barnabas.coordinator.runtime.HeapAccount;

/** A member of a streams group: one stream thread. Immutable. */
record StreamsMember(String memberId, StreamsMetadata metadata, CurrentTasks current)
    implements EpochMember {
  static StreamsMember joining(String memberId) {
    return new StreamsMember(memberId, StreamsMetadata.NONE, CurrentTasks.JOINING);
  }

  @Override
  public int epoch() {
    return current.epoch();
  }

  StreamsMember with(StreamsMetadata newMetadata) {
    return new StreamsMember(memberId, newMetadata, current);
  }

  StreamsMember with(CurrentTasks newCurrent) {
    return new StreamsMember(memberId, metadata, newCurrent);
  }

  long heapBytes() {
    return 900
        + 2 * HeapAccount.bytesOf(memberId)
        + metadata.heapBytes()
        + current.assigned().heapBytes()
        + current.pendingRevocation().heapBytes();
  }
}
