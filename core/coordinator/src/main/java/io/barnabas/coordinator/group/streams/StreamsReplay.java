package io.barnabas.coordinator.group.streams;

import io.barnabas.coordinator.group.Groups;
import io.barnabas.coordinator.group.consumer.GroupEpoch;
import io.barnabas.coordinator.group.consumer.MemberMetadata;
import io.barnabas.coordinator.group.consumer.TargetEpoch;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.coordinator.runtime.RecordOrigin;
import io.barnabas.coordinator.runtime.UndoLog;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import io.barnabas.protocol.coordinator.StreamsGroupCurrentMemberAssignmentValue;
import io.barnabas.protocol.coordinator.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import io.barnabas.protocol.coordinator.StreamsGroupMemberMetadataKey;
import io.barnabas.protocol.coordinator.StreamsGroupMemberMetadataValue;
import io.barnabas.protocol.coordinator.StreamsGroupMetadataKey;
import io.barnabas.protocol.coordinator.StreamsGroupMetadataValue;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMemberKey;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMemberValue;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMetadataKey;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMetadataValue;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyKey;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replays streams group records. Compaction may have removed any superseded record, so no record
 * depends on an earlier one, and a tombstone for missing state is ignored.
 */
final class StreamsReplay {
  private final Groups groups;
  private final UndoLog undoLog;
  private @Nullable StreamsGroup expected;

  StreamsReplay(Groups groups, UndoLog undoLog) {
    this.groups = groups;
    this.undoLog = undoLog;
  }

  /**
   * Makes replay reuse this instance for a new group's first records, which preserves its soft
   * state. Pass null to cancel.
   */
  void expect(@Nullable StreamsGroup group) {
    expected = group;
  }

  boolean replay(CoordinatorRecord record, RecordOrigin origin) {
    String groupId = groupIdOf(record.key());
    if (groupId == null) {
      return false;
    }
    Message value = record.value();
    if (value != null) {
      put(created(groupId), record.key(), value, origin);
    } else if (groups.find(groupId) instanceof StreamsGroup group) {
      remove(group, record.key());
    }
    return true;
  }

  private static @Nullable String groupIdOf(Message key) {
    return switch (key) {
      case StreamsGroupMetadataKey it -> it.groupId();
      case StreamsGroupTopologyKey it -> it.groupId();
      case StreamsGroupMemberMetadataKey it -> it.groupId();
      case StreamsGroupTargetAssignmentMetadataKey it -> it.groupId();
      case StreamsGroupTargetAssignmentMemberKey it -> it.groupId();
      case StreamsGroupCurrentMemberAssignmentKey it -> it.groupId();
      default -> null;
    };
  }

  private StreamsGroup created(String groupId) {
    if (groups.find(groupId) instanceof StreamsGroup group) {
      return group;
    }
    StreamsGroup group =
        expected != null && expected.groupId().equals(groupId)
            ? expected
            : new StreamsGroup(groupId, undoLog);
    expected = null;
    groups.put(group);
    return group;
  }

  private static void put(StreamsGroup group, Message key, Message value, RecordOrigin origin) {
    switch (value) {
      case StreamsGroupMetadataValue it -> group.setEpoch(epoch(it, origin));
      case StreamsGroupTopologyValue it ->
          group.setTopology(new Topology(it.epoch(), it.subtopologies()));
      case StreamsGroupMemberMetadataValue it ->
          group.put(
              member(group, ((StreamsGroupMemberMetadataKey) key).memberId()).with(metadata(it)));
      case StreamsGroupTargetAssignmentMetadataValue it ->
          group.setTargetEpoch(new TargetEpoch(it.assignmentEpoch(), it.assignmentTimestamp()));
      case StreamsGroupTargetAssignmentMemberValue it ->
          group.setTarget(((StreamsGroupTargetAssignmentMemberKey) key).memberId(), target(it));
      case StreamsGroupCurrentMemberAssignmentValue it ->
          group.put(
              member(group, ((StreamsGroupCurrentMemberAssignmentKey) key).memberId())
                  .with(current(it)));
      default -> throw new IllegalArgumentException("no record of a streams group: " + key);
    }
  }

  private void remove(StreamsGroup group, Message key) {
    switch (key) {
      case StreamsGroupMetadataKey _ -> groups.remove(group.groupId());
      case StreamsGroupTopologyKey _ -> group.removeTopology();
      case StreamsGroupMemberMetadataKey it -> group.remove(it.memberId());
      case StreamsGroupTargetAssignmentMetadataKey _ ->
          group.setTargetEpoch(new TargetEpoch(-1, 0));
      case StreamsGroupTargetAssignmentMemberKey it -> group.removeTarget(it.memberId());
      case StreamsGroupCurrentMemberAssignmentKey it when group.member(it.memberId()) != null ->
          group.put(member(group, it.memberId()).with(CurrentTasks.GONE));
      default -> {}
    }
  }

  private static StreamsMember member(StreamsGroup group, String memberId) {
    return Objects.requireNonNullElseGet(
        group.member(memberId), () -> StreamsMember.joining(memberId));
  }

  private static StreamsEpoch epoch(StreamsGroupMetadataValue value, RecordOrigin origin) {
    var configs = value.lastAssignmentConfigs();
    return new StreamsEpoch(
        new GroupEpoch(value.epoch(), value.metadataHash(), origin.timestampMs()),
        value.validatedTopologyEpoch(),
        configs == null
            ? Collections.emptySortedMap()
            : StreamsMetadata.sorted(configs, it -> it.key(), it -> it.value()));
  }

  private static StreamsMetadata metadata(StreamsGroupMemberMetadataValue value) {
    var endpoint = value.userEndpoint();
    return new StreamsMetadata(
        value.instanceId(),
        value.rackId(),
        new MemberMetadata.Client(value.clientId(), value.clientHost()),
        value.rebalanceTimeoutMs(),
        value.topologyEpoch(),
        value.processId(),
        endpoint == null ? null : new StreamsMetadata.Endpoint(endpoint.host(), endpoint.port()),
        StreamsMetadata.sorted(value.clientTags(), it -> it.key(), it -> it.value()));
  }

  private static Tasks target(StreamsGroupTargetAssignmentMemberValue value) {
    return Tasks.from(
        value.activeTasks(),
        value.standbyTasks(),
        value.warmupTasks(),
        it -> it.subtopologyId(),
        it -> it.partitions());
  }

  private static CurrentTasks current(StreamsGroupCurrentMemberAssignmentValue value) {
    Map<TaskId, Integer> since = new HashMap<>();
    value.activeTasks().forEach(ids -> addEpochs(since, ids, value.memberEpoch()));
    value.activeTasksPendingRevocation().forEach(ids -> addEpochs(since, ids, value.memberEpoch()));
    return new CurrentTasks(
        value.memberEpoch(),
        value.previousMemberEpoch(),
        CurrentTasks.State.of(value.state()),
        Tasks.from(
            value.activeTasks(),
            value.standbyTasks(),
            value.warmupTasks(),
            TaskIds::subtopologyId,
            TaskIds::partitions),
        Tasks.from(
            value.activeTasksPendingRevocation(),
            value.standbyTasksPendingRevocation(),
            value.warmupTasksPendingRevocation(),
            TaskIds::subtopologyId,
            TaskIds::partitions),
        since);
  }

  /** Kafka 4.1 wrote no assignment epochs, so they default to the member epoch. */
  private static void addEpochs(Map<TaskId, Integer> since, TaskIds ids, int memberEpoch) {
    List<Integer> epochs = ids.assignmentEpochs();
    for (int i = 0; i < ids.partitions().size(); i++) {
      since.put(
          new TaskId(ids.subtopologyId(), ids.partitions().get(i)),
          epochs != null && i < epochs.size() ? epochs.get(i) : Math.max(0, memberEpoch));
    }
  }
}
