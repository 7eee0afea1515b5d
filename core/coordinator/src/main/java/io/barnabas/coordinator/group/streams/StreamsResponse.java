package io.barnabas.coordinator.group.streams;

import static io.barnabas.coordinator.group.streams.task.TaskRole.ACTIVE;
import static io.barnabas.coordinator.group.streams.task.TaskRole.STANDBY;
import static io.barnabas.coordinator.group.streams.task.TaskRole.WARMUP;

import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.member.HeartbeatPace;
import io.barnabas.coordinator.group.streams.task.TaskId;
import io.barnabas.coordinator.group.streams.task.Tasks;
import io.barnabas.coordinator.group.streams.topology.StreamsStatus;
import io.barnabas.coordinator.group.streams.topology.Topology;
import io.barnabas.coordinator.group.streams.topology.TopologyPlan;
import io.barnabas.protocol.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.Endpoint;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.EndpointToPartitions;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.Status;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.TaskIds;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a heartbeat response.
 *
 * @param member the member's state after the heartbeat
 */
record StreamsResponse(
    StreamsChange change,
    TopologyPlan plan,
    StreamsSettings settings,
    StreamsGroupHeartbeatRequest request,
    StreamsMember member) {
  private static final short FIRST_VERSION_WITH_TAG_STATUS = 1;

  boolean changesEndpoints(StreamsMember before) {
    StreamsMetadata.Endpoint endpoint = member.metadata().endpoint();
    return !Objects.equals(endpoint, before.metadata().endpoint())
        || (endpoint != null && !member.current().assigned().equals(before.current().assigned()));
  }

  StreamsGroupHeartbeatResponse build(StreamsMember before, HeartbeatSender sender, long nowMs) {
    int endpointEpoch = change.group().soft().endpointEpoch();
    StreamsGroupHeartbeatResponse response =
        new StreamsGroupHeartbeatResponse()
            .memberId(member.memberId())
            .memberEpoch(member.epoch())
            .heartbeatIntervalMs(pace(sender, nowMs))
            .taskOffsetIntervalMs(settings.taskOffsetIntervalMs())
            .acceptableRecoveryLag(settings.acceptableRecoveryLag())
            .status(status(sender.requester().apiVersion()))
            .endpointInformationEpoch(endpointEpoch);
    if (request.endpointInformationEpoch() != endpointEpoch || changesEndpoints(before)) {
      response.partitionsByUserEndpoint(endpoints());
    }
    if (mustTellTasks(before)) {
      BiFunction<String, List<Integer>, TaskIds> ids =
          (id, all) -> new TaskIds().subtopologyId(id).partitions(all);
      Tasks assigned = member.current().assigned();
      response
          .activeTasks(assigned.map(ACTIVE, ids))
          .standbyTasks(assigned.map(STANDBY, ids))
          .warmupTasks(assigned.map(WARMUP, ids));
    }
    return response;
  }

  /**
   * Also resends the assignment if the member's reported tasks differ from it, which happens after
   * a lost response.
   */
  private boolean mustTellTasks(StreamsMember before) {
    Tasks assigned = member.current().assigned();
    Tasks owned = StreamsAdmission.owned(request);
    return request.memberEpoch() == 0
        || !assigned.equals(before.current().assigned())
        || (owned != null && !owned.equals(assigned));
  }

  /**
   * The interval is not shortened while a source topic is missing, because Kafka Streams waits only
   * two intervals for the topic.
   */
  private int pace(HeartbeatSender sender, long nowMs) {
    int settledMs = settings.members().heartbeatIntervalMs();
    if (StreamsStatus.MISSING_SOURCE_TOPICS.is(plan.obstacle())) {
      return settledMs;
    }
    StreamsGroup group = change.group();
    boolean isReconciled = !change.advances() && member.current().isReconciledTo(change.epoch());
    return new HeartbeatPace(settledMs, nowMs)
        .of(sender, isReconciled, group.epoch().group().sinceMs(), group.members().size());
  }

  private List<Status> status(short version) {
    List<Status> status = new ArrayList<>();
    StreamsSoftState soft = change.group().soft();
    if (member.metadata().topologyEpoch() < plan.topology().epoch()) {
      status.add(
          StreamsStatus.STALE_TOPOLOGY.with(
              "The group has topology epoch " + plan.topology().epoch() + "."));
    }
    if (change.targetEpoch() < change.epoch()) {
      status.add(
          StreamsStatus.ASSIGNMENT_DELAYED.with(
              "The assignment waits for the initial rebalance delay or the assignment interval."));
    }
    Status obstacle = plan.obstacle();
    if (obstacle != null) {
      String failure = soft.creationFailure();
      status.add(failure == null ? obstacle : StreamsStatus.MISSING_INTERNAL_TOPICS.with(failure));
    }
    if (soft.shutdownRequester() != null) {
      status.add(
          StreamsStatus.SHUTDOWN_APPLICATION.with(
              "Member "
                  + soft.shutdownRequester()
                  + " has asked the whole application to shut down."));
    }
    List<String> missingTags =
        settings.rules().tags().stream()
            .filter(it -> !member.metadata().tags().containsKey(it))
            .toList();
    if (version >= FIRST_VERSION_WITH_TAG_STATUS && !missingTags.isEmpty()) {
      status.add(
          StreamsStatus.MISSING_CLIENT_TAGS.with(
              "Standby tasks are spread over the client tags "
                  + missingTags
                  + "; set them with client.tag.<name>."));
    }
    return status;
  }

  /** Returns each interactive query endpoint with the partitions that it serves. */
  private List<EndpointToPartitions> endpoints() {
    List<EndpointToPartitions> all = new ArrayList<>();
    for (StreamsMember it : change.members().values()) {
      StreamsMetadata.Endpoint endpoint = it.metadata().endpoint();
      if (endpoint != null) {
        Tasks tasks = it.current().assigned();
        all.add(
            new EndpointToPartitions()
                .userEndpoint(new Endpoint().host(endpoint.host()).port(endpoint.port()))
                .activePartitions(inputs(tasks.ids().stream().filter(tasks::isActive)))
                .standbyPartitions(
                    inputs(tasks.ids().stream().filter(task -> !tasks.isActive(task)))));
      }
    }
    return all;
  }

  private List<TopicPartition> inputs(Stream<TaskId> tasks) {
    Map<String, List<Integer>> bySubtopology =
        tasks.collect(
            Collectors.groupingBy(
                TaskId::subtopologyId, Collectors.mapping(TaskId::partition, Collectors.toList())));
    List<TopicPartition> inputs = new ArrayList<>();
    for (Subtopology subtopology : plan.topology().subtopologies()) {
      List<Integer> partitions = bySubtopology.getOrDefault(subtopology.subtopologyId(), List.of());
      Topology.inputsOf(subtopology)
          .map(
              topic ->
                  new TopicPartition()
                      .topic(topic)
                      .partitions(
                          partitions.stream()
                              .filter(it -> it < plan.partitions().getOrDefault(topic, 0))
                              .toList()))
          .filter(it -> !it.partitions().isEmpty())
          .forEach(inputs::add);
    }
    return inputs;
  }
}
