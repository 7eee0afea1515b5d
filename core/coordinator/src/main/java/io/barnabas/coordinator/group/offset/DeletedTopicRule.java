package io.barnabas.coordinator.group.offset;

import io.barnabas.protocol.primitive.Uuid;

/** Removes what groups committed for a topic that has been deleted, also in open transactions. */
record DeletedTopicRule(KnownGroups groups, String topic, Uuid topicId) implements Sweeps.Rule {

  @Override
  public void collect(String groupId, SweepBatch piece) {
    piece.examined(1);
    GroupOffsets found = groups.offsets().find(groupId);
    PartitionOffsets partitions = found == null ? null : found.find(topic);
    for (int at = 0; partitions != null && at < partitions.size() && !piece.isFull(); at++) {
      collect(new OffsetPlace(groupId, topic, partitions.partitionAt(at)), piece);
    }
    for (OffsetPlace place : groups.pending().ofGroup(groupId)) {
      if (place.topic().equals(topic) && groups.offsets().find(place) == null && !piece.isFull()) {
        collect(place, piece);
      }
    }
  }

  /** A tombstone removes all offsets of its place, so it spares one with a new topic's. */
  private void collect(OffsetPlace place, SweepBatch piece) {
    piece.examined(1);
    CommittedOffset committed = groups.offsets().find(place);
    if ((committed == null || committed.mayBeOf(topicId))
        && groups.pending().at(place).stream().allMatch(it -> it.mayBeOf(topicId))) {
      groups.linger(place.groupId());
      piece.add(place.groupId(), topic, place.partition());
    }
  }
}
