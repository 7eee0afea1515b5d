package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.group.ProtocolGate;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.streams.StreamsGroups;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.message.StreamsGroupDescribeRequest;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.Subtopology;
import io.barnabas.protocol.message.StreamsGroupDescribeResponse.TopicInfo;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Routes StreamsGroupDescribe to the groups' coordinators. */
public record StreamsGroupDescribeHandler(
    HostedCoordinators<GroupCoordinator> coordinators, ProtocolGate gate)
    implements ApiHandler<StreamsGroupDescribeRequest> {
  /** Kafka returns the same status if no plugin stores topology descriptions (KIP-1331). */
  private static final byte DESCRIPTION_NOT_STORED = 1;

  @Override
  public void handle(Call<StreamsGroupDescribeRequest> call) {
    call.answer(
        Stages.gather(
                call.request().groupIds().stream().distinct().toList(), id -> describe(call, id))
            .thenApply(groups -> new StreamsGroupDescribeResponse().groups(groups)));
  }

  private CompletionStage<DescribedGroup> describe(
      Call<StreamsGroupDescribeRequest> call, String groupId) {
    return gate.ifAllowed(
            call,
            groupId,
            () -> {
              GroupChecks.requireId(groupId);
              return coordinators.ask(
                  call.shard(),
                  groupId,
                  it -> Decision.answer(StreamsGroups.of(it).describe(groupId)));
            })
        .thenCompose(call.rights().deciding(group -> checked(call, group)))
        .exceptionally(
            Failure.explained(
                (code, message) ->
                    new DescribedGroup().groupId(groupId).errorCode(code).errorMessage(message)));
  }

  private static DescribedGroup checked(
      Call<StreamsGroupDescribeRequest> call, DescribedGroup group) {
    List<Subtopology> subtopologies =
        Objects.requireNonNull(Objects.requireNonNull(group.topology()).subtopologies());
    GroupChecks.requireSeen(
        call.rights(), subtopologies.stream().flatMap(StreamsGroupDescribeHandler::topicsOf));
    if (call.request().includeTopologyDescription()) {
      group.topologyDescriptionStatus(DESCRIPTION_NOT_STORED);
    }
    return call.request().includeAuthorizedOperations()
        ? group.authorizedOperations(call.rights().operationsOn(GROUP, group.groupId()))
        : group;
  }

  private static Stream<String> topicsOf(Subtopology it) {
    return Stream.concat(
        Stream.concat(it.sourceTopics().stream(), it.repartitionSinkTopics().stream()),
        Stream.concat(it.repartitionSourceTopics().stream(), it.stateChangelogTopics().stream())
            .map(TopicInfo::name));
  }
}
