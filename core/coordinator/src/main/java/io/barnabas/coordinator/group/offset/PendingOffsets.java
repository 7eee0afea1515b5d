package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.runtime.HeapAccount;
import io.barnabas.coordinator.runtime.TrackedMap;
import io.barnabas.coordinator.runtime.UndoLog;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Offsets that transactions wrote which have not ended, by the producer's id. There are few, and
 * mostly none. To be used on the coordinator's shard.
 */
final class PendingOffsets {
  /** With its place, and enough for the group and topic that its commit may add. */
  static final long OFFSET_BYTES = 300;

  /**
   * @param order grows as the records' offsets do
   */
  private record Pending(CommittedOffset offset, long order) {}

  private record Transaction(TrackedMap<OffsetPlace, Pending> offsets, HeapAccount heap) {}

  private final UndoLog undoLog;
  private final TrackedMap<Long, Transaction> byProducer;
  private final TrackedMap<String, Integer> countByGroup;
  private long nextOrder;

  PendingOffsets(UndoLog undoLog, HeapAccount heap) {
    this.undoLog = undoLog;
    this.byProducer = new TrackedMap<>(undoLog, heap.attaching(Transaction::heap));
    this.countByGroup = new TrackedMap<>(undoLog);
  }

  void put(long producerId, OffsetPlace place, CommittedOffset offset) {
    Transaction ofProducer = byProducer.get(producerId);
    if (ofProducer == null) {
      HeapAccount heap = new HeapAccount();
      ofProducer =
          new Transaction(new TrackedMap<>(undoLog, heap.weighing(PendingOffsets::bytesOf)), heap);
      byProducer.put(producerId, ofProducer);
    }
    if (ofProducer.offsets().put(place, new Pending(offset, nextOrder++)) == null) {
      count(place, 1);
    }
  }

  private void count(OffsetPlace place, int change) {
    int count = Objects.requireNonNullElse(countByGroup.get(place.groupId()), 0) + change;
    if (count == 0) {
      countByGroup.remove(place.groupId());
    } else {
      countByGroup.put(place.groupId(), count);
    }
  }

  private static long bytesOf(OffsetPlace place, Pending pending) {
    return OFFSET_BYTES
        + HeapAccount.bytesOf(place.groupId())
        + place.topic().length()
        + CommittedOffsets.bytesOf(pending.offset().metadata());
  }

  /** Something newer has been said of the place, outside transactions. */
  void forget(OffsetPlace place) {
    forgetBefore(place, nextOrder);
  }

  private void forgetBefore(OffsetPlace place, long order) {
    if (!hasGroup(place.groupId())) {
      return;
    }
    for (Transaction ofProducer : byProducer.values()) {
      Pending found = ofProducer.offsets().get(place);
      if (found != null && found.order() < order) {
        ofProducer.offsets().remove(place);
        count(place, -1);
      }
    }
  }

  /**
   * Ends a producer's transaction. A commit overrules what other transactions wrote before it,
   * since compaction will keep the later record.
   */
  void end(long producerId, boolean committed, CommittedOffsets into) {
    Transaction ended = byProducer.remove(producerId);
    if (ended == null) {
      return;
    }
    ended.offsets().keys().forEach(place -> count(place, -1));
    if (committed) {
      for (var entry : ended.offsets().asMap().entrySet()) {
        OffsetPlace place = entry.getKey();
        forgetBefore(place, entry.getValue().order());
        into.put(place.groupId(), place.topic(), place.partition(), entry.getValue().offset());
      }
    }
  }

  boolean isEmpty() {
    return byProducer.isEmpty();
  }

  /** A view; not to be iterated over while offsets come and go. */
  Set<String> groupIds() {
    return countByGroup.keys();
  }

  boolean hasGroup(String groupId) {
    return countByGroup.containsKey(groupId);
  }

  boolean contains(OffsetPlace place) {
    return !at(place).isEmpty();
  }

  /** The offsets of a place, one for each transaction that has written there. */
  List<CommittedOffset> at(OffsetPlace place) {
    return transactionsFor(place.groupId())
        .map(it -> it.offsets().get(place))
        .filter(Objects::nonNull)
        .map(Pending::offset)
        .toList();
  }

  /** The places of a group's offsets, each once. */
  List<OffsetPlace> ofGroup(String groupId) {
    return transactionsFor(groupId)
        .flatMap(it -> it.offsets().keys().stream())
        .filter(place -> place.groupId().equals(groupId))
        .distinct()
        .toList();
  }

  private Stream<Transaction> transactionsFor(String groupId) {
    return hasGroup(groupId) ? byProducer.values().stream() : Stream.empty();
  }
}
