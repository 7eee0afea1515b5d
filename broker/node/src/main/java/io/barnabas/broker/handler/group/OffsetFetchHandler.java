package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Asks the coordinators of groups for their offsets. */
public final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequest> {
  private static final short FIRST_VERSION_WITH_SEVERAL_GROUPS = 8;

  private final HostedCoordinators<GroupCoordinator> coordinators;

  public OffsetFetchHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<OffsetFetchRequest> call) {
    call.answer(
        call.version() >= FIRST_VERSION_WITH_SEVERAL_GROUPS ? severalGroups(call) : oneGroup(call));
  }

  private CompletionStage<OffsetFetchResponse> severalGroups(Call<OffsetFetchRequest> call) {
    return Stages.gather(call.request().groups(), group -> fetch(call, group))
        .thenApply(groups -> new OffsetFetchResponse().groups(groups));
  }

  private CompletionStage<OffsetFetchResponse> oneGroup(Call<OffsetFetchRequest> call) {
    SingleGroupFetch single = new SingleGroupFetch(call.request(), call.version());
    return fetch(call, single.group()).thenApply(single::answer);
  }

  private CompletionStage<OffsetFetchResponseGroup> fetch(
      Call<OffsetFetchRequest> call, OffsetFetchRequestGroup group) {
    return call.rights()
        .ifAllowed(GROUP, group.groupId(), () -> fetchAllowed(call, group))
        .exceptionally(
            Failure.coded(
                code -> new OffsetFetchResponseGroup().groupId(group.groupId()).errorCode(code)));
  }

  /** Of all topics, those that the client may see; of named ones it hears that it may not. */
  private CompletionStage<OffsetFetchResponseGroup> fetchAllowed(
      Call<OffsetFetchRequest> call, OffsetFetchRequestGroup group) {
    Rights rights = call.rights();
    List<OffsetFetchRequestTopics> named = group.topics();
    if (named == null) {
      return ask(call, group)
          .thenCompose(
              call.rights()
                  .deciding(
                      answer ->
                          answer.topics(
                              answer.topics().stream()
                                  .filter(
                                      topic ->
                                          rights.coverTopic(
                                              rights.operationOn(TOPIC),
                                              topic.name(),
                                              topic.topicId()))
                                  .toList())));
    }
    Sifted<OffsetFetchRequestTopics> topics =
        Sifted.of(named, topic -> rights.allowTopic(topic.name(), topic.topicId()));
    return ask(call, group.topics(topics.allowed()))
        .thenApply(
            answer ->
                answer.errorCode() != ErrorCode.NONE.code()
                    ? answer
                    : answer.topics(
                        Sifted.together(
                            answer.topics(),
                            topics.refused().stream().map(OffsetFetchHandler::refusal).toList())));
  }

  private CompletionStage<OffsetFetchResponseGroup> ask(
      Call<OffsetFetchRequest> call, OffsetFetchRequestGroup group) {
    return coordinators.ask(
        call.shard(),
        group.groupId(),
        coordinator ->
            coordinator.offsets().fetch(group, call.request().requireStable(), call.version()));
  }

  private static OffsetFetchResponseTopics refusal(OffsetFetchRequestTopics topic) {
    return new OffsetFetchResponseTopics()
        .name(topic.name())
        .topicId(topic.topicId())
        .partitions(
            topic.partitionIndexes().stream()
                .map(
                    index ->
                        new OffsetFetchResponsePartitions()
                            .partitionIndex(index)
                            .committedOffset(-1)
                            .errorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()))
                .toList());
  }
}
