package io.barnabas.broker.handler.group;

import static io.barnabas.broker.access.ApiPermissions.TO_CREATE_TOPIC;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.PendingChanges;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.streams.StreamsGroups;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.barnabas.protocol.message.StreamsGroupHeartbeatRequest.TopicInfo;
import io.barnabas.protocol.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes streams group heartbeats (KIP-1071) to their coordinators, and creates missing internal
 * topics under the member's permissions and quota.
 */
public record StreamsGroupHeartbeatHandler(
    HostedCoordinators<GroupCoordinator> coordinators,
    ProtocolGate gate,
    ControllerClient controller)
    implements ApiHandler<StreamsGroupHeartbeatRequest> {
  private static final Logger log = LoggerFactory.getLogger(StreamsGroupHeartbeatHandler.class);

  @Override
  public void handle(Call<StreamsGroupHeartbeatRequest> call) {
    call.answer(
        gate.ifAllowed(call, call.request().groupId(), () -> heartbeat(call))
            .exceptionally(
                Failure.explained(
                    (code, message) ->
                        new StreamsGroupHeartbeatResponse()
                            .errorCode(code)
                            .errorMessage(message))));
  }

  private CompletionStage<StreamsGroupHeartbeatResponse> heartbeat(
      Call<StreamsGroupHeartbeatRequest> call) {
    StreamsGroupHeartbeatRequest request = call.request();
    if (request.topology() == null) {
      return askCoordinator(call);
    }
    List<String> topics =
        request.topology().subtopologies().stream()
            .flatMap(StreamsGroupHeartbeatHandler::topicsOf)
            .distinct()
            .toList();
    topics.forEach(StreamsGroupHeartbeatHandler::requireUsable);
    return call.rights()
        .prepareTopics(topics::stream)
        .thenRun(() -> topics.forEach(topic -> call.rights().require(TOPIC, topic)))
        .thenCompose(_ -> askCoordinator(call));
  }

  private CompletionStage<StreamsGroupHeartbeatResponse> askCoordinator(
      Call<StreamsGroupHeartbeatRequest> call) {
    StreamsGroupHeartbeatRequest request = call.request();
    HeartbeatSender sender = Requesters.ofHeartbeat(call);
    return coordinators
        .askAsMember(
            call.shard(), request.groupId(), it -> StreamsGroups.of(it).heartbeat(request, sender))
        .thenCompose(
            result -> create(call, result.topicsToCreate()).thenApply(_ -> result.response()));
  }

  private static Stream<String> topicsOf(Subtopology it) {
    return Stream.of(
            it.sourceTopics().stream(),
            it.repartitionSinkTopics().stream(),
            it.repartitionSourceTopics().stream().map(TopicInfo::name),
            it.stateChangelogTopics().stream().map(TopicInfo::name))
        .flatMap(names -> names);
  }

  private static void requireUsable(String topic) {
    if (InternalTopics.contains(topic) || !TopicNameRules.isLegal(topic)) {
      throw new RefusedException(
          ErrorCode.STREAMS_INVALID_TOPOLOGY,
          "a topology can't use an internal topic of the cluster, or an illegal topic name: "
              + topic.substring(0, Math.min(topic.length(), 300)));
    }
  }

  /**
   * Does not wait for the controller's response, so that a slow controller cannot make the member's
   * session expire.
   */
  private CompletionStage<Void> create(
      Call<StreamsGroupHeartbeatRequest> call, List<CreatableTopic> missing) {
    if (missing.isEmpty()) {
      return Stages.done();
    }
    return call.rights()
        .decide(
            () ->
                Sifted.of(
                    missing, it -> call.rights().allowOnTopicOrCluster(TO_CREATE_TOPIC, it.name())))
        .thenCompose(topics -> createAllowed(call, topics));
  }

  private CompletionStage<Void> createAllowed(
      Call<StreamsGroupHeartbeatRequest> call, Sifted<CreatableTopic> topics) {
    Shard shard = call.shard();
    String groupId = call.request().groupId();
    PendingChanges changes = call.rights().takeChanges();
    SortedMap<String, String> failures = new TreeMap<>();
    topics.refused().forEach(it -> failures.put(it.name(), "not authorized to create it"));
    return call.quotas()
        .change(
            call.shard(),
            call.info().requester(),
            call.info().clientId(),
            topics.allowed(),
            CreatableTopic::numPartitions,
            true)
        .thenAccept(
            limited -> {
              limited.refused().forEach(it -> failures.put(it.name(), "the quota is exceeded"));
              Stages.runAfter(
                  submit(shard, limited.allowed(), changes, failures),
                  () -> report(shard, groupId, failures));
            });
  }

  private CompletionStage<Void> submit(
      Shard shard,
      List<CreatableTopic> topics,
      PendingChanges changes,
      Map<String, String> failures) {
    if (topics.isEmpty()) {
      return Stages.done();
    }
    var creation = controller.autoCreate(shard, topics);
    Stages.whenDone(creation, (results, _) -> changes.onAutoCreation(results));
    return creation
        .thenAccept(
            results ->
                results.stream()
                    .filter(
                        it ->
                            it.errorCode() != ErrorCode.NONE.code()
                                && it.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code())
                    .forEach(it -> failures.put(it.name(), String.valueOf(it.errorMessage()))))
        .exceptionally(
            Failure.told(
                why -> {
                  topics.forEach(it -> failures.put(it.name(), String.valueOf(why.message())));
                  return null;
                }));
  }

  private void report(Shard shard, String groupId, Map<String, String> failures) {
    if (!failures.isEmpty()) {
      log.warn("Creating internal topics of streams group {} failed: {}", groupId, failures);
      Stages.watch(
          coordinators.ask(
              shard,
              groupId,
              it ->
                  StreamsGroups.of(it)
                      .onCreationFailed(groupId, "Internal topics can't be created: " + failures)));
    }
  }
}
