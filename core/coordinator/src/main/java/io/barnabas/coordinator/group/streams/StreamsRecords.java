package io.barnabas.coordinator.group.streams;

import static io.barnabas.coordinator.group.streams.task.TaskRole.ACTIVE;
import static io.barnabas.coordinator.group.streams.task.TaskRole.STANDBY;
import static io.barnabas.coordinator.group.streams.task.TaskRole.WARMUP;

import io.barnabas.coordinator.group.consumer.EpochChange;
import io.barnabas.coordinator.group.consumer.TargetEpoch;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.coordinator.runtime.CoordinatorRecord;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.coordinator.StreamsGroupCurrentMemberAssignmentKey;
import io.barnabas.protocol.coordinator.StreamsGroupCurrentMemberAssignmentValue;
import io.barnabas.protocol.coordinator.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import io.barnabas.protocol.coordinator.StreamsGroupMemberMetadataKey;
import io.barnabas.protocol.coordinator.StreamsGroupMemberMetadataValue;
import io.barnabas.protocol.coordinator.StreamsGroupMemberMetadataValue.Endpoint;
import io.barnabas.protocol.coordinator.StreamsGroupMemberMetadataValue.KeyValue;
import io.barnabas.protocol.coordinator.StreamsGroupMetadataKey;
import io.barnabas.protocol.coordinator.StreamsGroupMetadataValue;
import io.barnabas.protocol.coordinator.StreamsGroupMetadataValue.LastAssignmentConfig;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMemberKey;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMemberValue;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMetadataKey;
import io.barnabas.protocol.coordinator.StreamsGroupTargetAssignmentMetadataValue;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyKey;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Builds the records of one streams group, in Kafka's format. */
record StreamsRecords(String groupId) implements EpochChange.Records<StreamsMember, Tasks> {
  CoordinatorRecord groupEpoch(StreamsEpoch epoch) {
    return CoordinatorRecord.of(
        new StreamsGroupMetadataKey().groupId(groupId),
        new StreamsGroupMetadataValue()
            .epoch(epoch.epoch())
            .metadataHash(epoch.group().metadataHash())
            .validatedTopologyEpoch(epoch.validatedTopologyEpoch())
            .lastAssignmentConfigs(
                epoch.assignmentConfigs().entrySet().stream()
                    .map(it -> new LastAssignmentConfig().key(it.getKey()).value(it.getValue()))
                    .toList()));
  }

  CoordinatorRecord topology(Topology topology) {
    return CoordinatorRecord.of(
        new StreamsGroupTopologyKey().groupId(groupId), topology.toRecord());
  }

  @Override
  public CoordinatorRecord member(StreamsMember member) {
    StreamsMetadata metadata = member.metadata();
    StreamsMetadata.Endpoint endpoint = metadata.endpoint();
    return CoordinatorRecord.of(
        memberKey(member.memberId()),
        new StreamsGroupMemberMetadataValue()
            .instanceId(metadata.instanceId())
            .rackId(metadata.rackId())
            .clientId(metadata.client().id())
            .clientHost(metadata.client().host())
            .rebalanceTimeoutMs(metadata.rebalanceTimeoutMs())
            .topologyEpoch(metadata.topologyEpoch())
            .processId(metadata.processId())
            .userEndpoint(
                endpoint == null
                    ? null
                    : new Endpoint().host(endpoint.host()).port(endpoint.port()))
            .clientTags(
                metadata.tags().entrySet().stream()
                    .map(it -> new KeyValue().key(it.getKey()).value(it.getValue()))
                    .toList()));
  }

  @Override
  public CoordinatorRecord targetEpoch(TargetEpoch target) {
    return CoordinatorRecord.of(
        new StreamsGroupTargetAssignmentMetadataKey().groupId(groupId),
        new StreamsGroupTargetAssignmentMetadataValue()
            .assignmentEpoch(target.epoch())
            .assignmentTimestamp(target.computedMs()));
  }

  @Override
  public CoordinatorRecord target(String memberId, Tasks target) {
    BiFunction<String, List<Integer>, StreamsGroupTargetAssignmentMemberValue.TaskIds> ids =
        (id, partitions) ->
            new StreamsGroupTargetAssignmentMemberValue.TaskIds()
                .subtopologyId(id)
                .partitions(partitions);
    return CoordinatorRecord.of(
        targetKey(memberId),
        new StreamsGroupTargetAssignmentMemberValue()
            .activeTasks(target.map(ACTIVE, ids))
            .standbyTasks(target.map(STANDBY, ids))
            .warmupTasks(target.map(WARMUP, ids)));
  }

  @Override
  public CoordinatorRecord current(StreamsMember member) {
    CurrentTasks current = member.current();
    BiFunction<String, List<Integer>, TaskIds> ids =
        (id, partitions) -> new TaskIds().subtopologyId(id).partitions(partitions);
    BiFunction<String, List<Integer>, TaskIds> withEpochs =
        (id, partitions) ->
            ids.apply(id, partitions)
                .assignmentEpochs(
                    partitions.stream()
                        .map(it -> current.activeSince().getOrDefault(new TaskId(id, it), 0))
                        .toList());
    return CoordinatorRecord.of(
        currentKey(member.memberId()),
        new StreamsGroupCurrentMemberAssignmentValue()
            .memberEpoch(current.epoch())
            .previousMemberEpoch(current.previousEpoch())
            .state(current.state().code)
            .activeTasks(current.assigned().map(ACTIVE, withEpochs))
            .standbyTasks(current.assigned().map(STANDBY, ids))
            .warmupTasks(current.assigned().map(WARMUP, ids))
            .activeTasksPendingRevocation(current.pendingRevocation().map(ACTIVE, withEpochs))
            .standbyTasksPendingRevocation(current.pendingRevocation().map(STANDBY, ids))
            .warmupTasksPendingRevocation(current.pendingRevocation().map(WARMUP, ids)));
  }

  /** Kafka loads tombstones only in this order. */
  @Override
  public List<CoordinatorRecord> tombstonesOf(String memberId) {
    return Stream.of(currentKey(memberId), targetKey(memberId), memberKey(memberId))
        .map(CoordinatorRecord::tombstone)
        .toList();
  }

  /** Returns the tombstones that delete an empty group, in Kafka's order. */
  List<CoordinatorRecord> noGroup() {
    return List.of(
        CoordinatorRecord.tombstone(new StreamsGroupTargetAssignmentMetadataKey().groupId(groupId)),
        CoordinatorRecord.tombstone(new StreamsGroupMetadataKey().groupId(groupId)),
        CoordinatorRecord.tombstone(new StreamsGroupTopologyKey().groupId(groupId)));
  }

  private Message memberKey(String memberId) {
    return new StreamsGroupMemberMetadataKey().groupId(groupId).memberId(memberId);
  }

  private Message targetKey(String memberId) {
    return new StreamsGroupTargetAssignmentMemberKey().groupId(groupId).memberId(memberId);
  }

  private Message currentKey(String memberId) {
    return new StreamsGroupCurrentMemberAssignmentKey().groupId(groupId).memberId(memberId);
  }
}
