package io.barnabas.coordinator.group.offset;

import io.barnabas.coordinator.group.Group;
import io.barnabas.coordinator.group.TopicCatalog.Topic;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.protocol.RefusedException;
import java.util.List;

/**
 * Gives the groups that read a topic the offset 0 in its new partitions. Producers may find those
 * minutes before consumers do, which by default would then start at the end.
 *
 * @param first the number of the first new partition
 */
record AddedPartitionsRule(KnownGroups groups, OffsetCommits commits, Topic topic, int first)
    implements Sweeps.Rule {
  @Override
  public void collect(String groupId, SweepBatch piece) {
    piece.examined(1);
    GroupOffsets found = groups.offsets().find(groupId);
    PartitionOffsets partitions = found == null ? null : found.find(topic.name());
    if (partitions == null || !reads(groupId) || !partitions.offsetAt(0).mayBeOf(topic.id())) {
      return;
    }
    // This is no use of the group, so it takes the time of an existing commit.
    long committedMs = partitions.offsetAt(0).commitTimestampMs();
    var start = new CommittedOffset(0, -1, "", committedMs, CommittedOffset.NO_EXPIRY, topic.id());
    for (int number = first; number < topic.partitionCount() && !piece.isFull(); number++) {
      var place = new OffsetPlace(groupId, topic.name(), number);
      if (groups.offsets().find(place) == null && !groups.pending().contains(place)) {
        CoordinatorRecord commit = OffsetRecords.commit(groupId, topic.name(), number, start);
        if (!fits(groupId, commit)) {
          return;
        }
        piece.add(place, commit);
      }
    }
  }

  /** Consumers that assign their own partitions may never read the new ones. */
  private boolean reads(String groupId) {
    Group group = groups.groups().find(groupId);
    return group != null && (group.isEmpty() || group.isSubscribedTo(topic.name()));
  }

  private boolean fits(String groupId, CoordinatorRecord commit) {
    try {
      commits.requireHeap(groupId, List.of(commit), false);
      return true;
    } catch (RefusedException _) {
      return false;
    }
  }
}
