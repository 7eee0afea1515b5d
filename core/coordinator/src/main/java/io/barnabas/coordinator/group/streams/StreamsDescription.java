package io.barnabas.coordinator.group.streams;

import static io.barnabas.coordinator.group.streams.task.TaskRole.ACTIVE;
import static io.barnabas.coordinator.group.streams.task.TaskRole.STANDBY;
import static io.barnabas.coordinator.group.streams.task.TaskRole.WARMUP;

import io.barnabas.coordinator.group.TopicCatalog;
import io.barnabas.coordinator.group.streams.task.StickyAssignor;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.Assignment;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.Endpoint;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.KeyValue;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.Member;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.Subtopology;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.TaskIds;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.TaskOffset;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Builds a group's entry in a StreamsGroupDescribe response.
 *
 * @param partitions the partition counts of the topology's topics; empty unless all the topics
 *     exist
 */
record StreamsDescription(StreamsGroup group, Map<String, Integer> partitions) {
  static DescribedGroup of(StreamsGroup group, TopicCatalog catalog) {
    Map<String, Integer> partitions;
    try {
      partitions = group.soft().check(group.topology(), catalog).plan().partitions();
    } catch (RefusedException invalidTopology) {
      partitions = Map.of();
    }
    return new StreamsDescription(group, partitions).described();
  }

  private DescribedGroup described() {
    Topology topology = group.topology();
    return new DescribedGroup()
        .groupId(group.groupId())
        .groupState(group.stateName())
        .groupEpoch(group.epoch().epoch())
        .assignmentEpoch(group.targetEpoch().epoch())
        .assignorName(StickyAssignor.NAME)
        .topology(
            new StreamsGroupDescribeResponse.Topology()
                .epoch(topology.epoch())
                .subtopologies(topology.subtopologies().stream().map(this::subtopology).toList()))
        .members(new TreeMap<>(group.members()).values().stream().map(this::member).toList());
  }

  private Subtopology subtopology(StreamsGroupTopologyValue.Subtopology stored) {
    return new Subtopology()
        .subtopologyId(stored.subtopologyId())
        .sourceTopics(stored.sourceTopics().stream().sorted().toList())
        .repartitionSinkTopics(stored.repartitionSinkTopics().stream().sorted().toList())
        .repartitionSourceTopics(
            stored.repartitionSourceTopics().stream().map(this::topic).toList())
        .stateChangelogTopics(stored.stateChangelogTopics().stream().map(this::topic).toList());
  }

  private TopicInfo topic(StreamsGroupTopologyValue.TopicInfo stored) {
    return new TopicInfo()
        .name(stored.name())
        .partitions(partitions.getOrDefault(stored.name(), stored.partitions()))
        .replicationFactor(stored.replicationFactor())
        .topicConfigs(
            stored.topicConfigs().stream()
                .map(it -> new KeyValue().key(it.key()).value(it.value()))
                .toList());
  }

  private Member member(StreamsMember member) {
    StreamsMetadata metadata = member.metadata();
    StreamsMetadata.Endpoint endpoint = metadata.endpoint();
    StreamsSoftState.TaskOffsets offsets = group.soft().offsetsOf(member.memberId());
    return new Member()
        .memberId(member.memberId())
        .memberEpoch(member.epoch())
        .instanceId(metadata.instanceId())
        .rackId(metadata.rackId())
        .clientId(metadata.client().id())
        .clientHost(metadata.client().host())
        .topologyEpoch(metadata.topologyEpoch())
        .processId(metadata.processId())
        .userEndpoint(
            endpoint == null ? null : new Endpoint().host(endpoint.host()).port(endpoint.port()))
        .clientTags(
            metadata.tags().entrySet().stream()
                .map(it -> new KeyValue().key(it.getKey()).value(it.getValue()))
                .toList())
        .taskOffsets(offsets(offsets.restored()))
        .taskEndOffsets(offsets(offsets.end()))
        .assignment(assignment(member.current().assigned()))
        .targetAssignment(assignment(group.target(member.memberId())));
  }

  private static List<TaskOffset> offsets(SortedMap<TaskId, Long> offsets) {
    return offsets.entrySet().stream()
        .map(
            it ->
                new TaskOffset()
                    .subtopologyId(it.getKey().subtopologyId())
                    .partition(it.getKey().partition())
                    .offset(it.getValue()))
        .toList();
  }

  private static Assignment assignment(Tasks tasks) {
    BiFunction<String, List<Integer>, TaskIds> ids =
        (id, all) -> new TaskIds().subtopologyId(id).partitions(all);
    return new Assignment()
        .activeTasks(tasks.map(ACTIVE, ids))
        .standbyTasks(tasks.map(STANDBY, ids))
        .warmupTasks(tasks.map(WARMUP, ids));
  }
}
