package io.barnabas.coordinator.group.offset;

import io.barnabas.protocol.coordinator.LegacyOffsetCommitKey;
import io.barnabas.protocol.coordinator.LegacyOffsetCommitValue;
import io.barnabas.protocol.coordinator.OffsetCommitKey;
import io.barnabas.protocol.coordinator.OffsetCommitValue;
import org.jspecify.annotations.Nullable;

/** Applies records and the ends of transactions to the offsets. */
record OffsetReplay(CommittedOffsets offsets, PendingOffsets pending) {
  void replay(OffsetCommitKey key, @Nullable OffsetCommitValue value, long producerId) {
    CommittedOffset offset = value == null ? null : CommittedOffset.of(value);
    replay(key.group(), key.topic(), key.partition(), offset, producerId);
  }

  void replay(LegacyOffsetCommitKey key, @Nullable LegacyOffsetCommitValue value, long producerId) {
    CommittedOffset offset = value == null ? null : CommittedOffset.of(value);
    replay(key.group(), key.topic(), key.partition(), offset, producerId);
  }

  /** An offset, or null for a tombstone, which is of no transaction. */
  private void replay(
      String groupId,
      String topic,
      int partition,
      @Nullable CommittedOffset offset,
      long producerId) {
    if (offset != null && producerId >= 0) {
      pending.put(producerId, new OffsetPlace(groupId, topic, partition), offset);
      return;
    }
    if (!pending.isEmpty()) {
      pending.forget(new OffsetPlace(groupId, topic, partition));
    }
    if (offset == null) {
      offsets.remove(groupId, topic, partition);
    } else {
      offsets.put(groupId, topic, partition, offset);
    }
  }

  void replayTransactionEnd(long producerId, boolean committed) {
    pending.end(producerId, committed, offsets);
  }
}
