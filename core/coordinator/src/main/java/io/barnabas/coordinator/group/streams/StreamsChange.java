package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.consumer.EpochChange;
import io.barnabas.coordinator.group.consumer.GroupEpoch;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.Topology;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A change to a streams group. */
final class StreamsChange extends EpochChange<StreamsGroup, StreamsMember, Tasks> {
  private final StreamsRecords write;

  StreamsChange(StreamsGroup group) {
    super(group, group.epoch().epoch(), new StreamsRecords(group.groupId()));
    write = new StreamsRecords(group.groupId());
  }

  boolean advances() {
    return epoch != group.epoch().epoch();
  }

  @Nullable StreamsMember member(String memberId) {
    return put.getOrDefault(
        memberId, removed.containsKey(memberId) ? null : group.member(memberId));
  }

  void putTopology(Topology topology) {
    records.add(write.topology(topology));
  }

  /** Moves a static member's state and assignment to the new member id that it rejoins with. */
  StreamsMember replace(StreamsMember before, String newId) {
    StreamsMember after = new StreamsMember(newId, before.metadata(), before.current().takenOver());
    Tasks target = target(before.memberId());
    remove(before);
    putMetadata(after);
    putTarget(newId, target);
    putCurrent(after);
    return after;
  }

  /** Bumps the group epoch. */
  void advance(long metadataHash, int validatedTopologyEpoch, SortedMap<String, String> configs) {
    records.add(
        write.groupEpoch(
            new StreamsEpoch(
                new GroupEpoch(++epoch, metadataHash, 0), validatedTopologyEpoch, configs)));
  }
}
