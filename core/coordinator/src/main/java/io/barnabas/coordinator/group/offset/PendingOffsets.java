package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.UndoLog;
import java.util.List;
import java.util.Map;

/**
 * Offsets that transactions wrote which have not ended, by the producer's id. There are few, and
 * mostly none. To be used on the coordinator's shard.
 */
final class PendingOffsets {
  /** With its place, and enough for the group and topic that its commit may add. */
  static final long OFFSET_BYTES = 300;

  private record Transaction(TrackedMap<OffsetPlace, CommittedOffset> offsets, HeapAccount heap) {}

  private final UndoLog undoLog;
  private final TrackedMap<Long, Transaction> byProducer;

  PendingOffsets(UndoLog undoLog, HeapAccount heap) {
    this.undoLog = undoLog;
    this.byProducer = new TrackedMap<>(undoLog, heap.attaching(Transaction::heap));
  }

  void put(long producerId, OffsetPlace place, CommittedOffset offset) {
    Transaction ofProducer = byProducer.get(producerId);
    if (ofProducer == null) {
      HeapAccount heap = new HeapAccount();
      ofProducer =
          new Transaction(new TrackedMap<>(undoLog, heap.weighing(PendingOffsets::bytesOf)), heap);
      byProducer.put(producerId, ofProducer);
    }
    ofProducer.offsets().put(place, offset);
  }

  private static long bytesOf(OffsetPlace place, CommittedOffset offset) {
    return OFFSET_BYTES
        + HeapAccount.bytesOf(place.groupId())
        + place.topic().length()
        + CommittedOffsets.bytesOf(offset.metadata());
  }

  /** Something newer has been said of the place, outside transactions. */
  void forget(OffsetPlace place) {
    for (Transaction ofProducer : byProducer.values()) {
      ofProducer.offsets().remove(place);
    }
  }

  /** Gives back what the producer's transaction wrote, which has ended. */
  Map<OffsetPlace, CommittedOffset> end(long producerId) {
    Transaction ended = byProducer.remove(producerId);
    return ended == null ? Map.of() : ended.offsets().asMap();
  }

  boolean isEmpty() {
    return byProducer.isEmpty();
  }

  boolean contains(OffsetPlace place) {
    return byProducer.values().stream()
        .anyMatch(ofProducer -> ofProducer.offsets().containsKey(place));
  }

  /** The places of a group's offsets, once for each transaction. */
  List<OffsetPlace> ofGroup(String groupId) {
    return byProducer.values().stream()
        .flatMap(ofProducer -> ofProducer.offsets().keys().stream())
        .filter(place -> place.groupId().equals(groupId))
        .toList();
  }
}
