package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.consumer.GroupEpoch;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the records of one decision, and shows the group as it will be when they are replayed.
 * The group itself stays as it is.
 */
final class StreamsChange {
  private final StreamsGroup group;
  private final StreamsRecords write;
  private final List<CoordinatorRecord> records = new ArrayList<>();
  private final Map<String, StreamsMember> put = new HashMap<>();
  private final Set<String> removed = new HashSet<>();
  private final Map<String, Tasks> targets = new HashMap<>();
  private int epoch;
  private int targetEpoch;

  StreamsChange(StreamsGroup group) {
    this.group = group;
    write = new StreamsRecords(group.groupId());
    epoch = group.epoch().epoch();
    targetEpoch = group.targetEpoch().epoch();
  }

  StreamsGroup group() {
    return group;
  }

  List<CoordinatorRecord> records() {
    return records;
  }

  int epoch() {
    return epoch;
  }

  int targetEpoch() {
    return targetEpoch;
  }

  boolean advances() {
    return epoch != group.epoch().epoch();
  }

  Tasks target(String memberId) {
    return targets.getOrDefault(memberId, group.target(memberId));
  }

  @Nullable StreamsMember member(String memberId) {
    return put.getOrDefault(memberId, removed.contains(memberId) ? null : group.member(memberId));
  }

  /** In the order of their ids. */
  Collection<StreamsMember> members() {
    SortedMap<String, StreamsMember> members = new TreeMap<>(group.members());
    members.keySet().removeAll(removed);
    members.putAll(put);
    return members.values();
  }

  void putTopology(Topology topology) {
    records.add(write.topology(topology));
  }

  void putMetadata(StreamsMember member) {
    records.add(write.member(member));
    put.put(member.memberId(), member);
  }

  void putCurrent(StreamsMember member) {
    records.add(write.current(member));
    put.put(member.memberId(), member);
  }

  void remove(String memberId) {
    records.addAll(write.noMember(memberId));
    removed.add(memberId);
    targets.put(memberId, Tasks.NONE);
  }

  /** A static member comes back under another id, and finds what it had. */
  StreamsMember replace(StreamsMember before, String newId) {
    StreamsMember after = new StreamsMember(newId, before.metadata(), before.current().takenOver());
    Tasks target = target(before.memberId());
    remove(before.memberId());
    putMetadata(after);
    putTarget(newId, target);
    putCurrent(after);
    return after;
  }

  void putTarget(String memberId, Tasks target) {
    if (!target.equals(target(memberId))) {
      records.add(write.target(memberId, target));
      targets.put(memberId, target);
    }
  }

  /** The targets are those of the group's epoch. */
  void putTargetEpoch(long computedMs) {
    records.add(write.targetEpoch(epoch, computedMs));
    targetEpoch = epoch;
  }

  /** The group gets its next epoch. */
  void advance(long metadataHash, int validatedTopologyEpoch, SortedMap<String, String> configs) {
    records.add(
        write.groupEpoch(
            new StreamsEpoch(
                new GroupEpoch(++epoch, metadataHash, 0), validatedTopologyEpoch, configs)));
  }
}
