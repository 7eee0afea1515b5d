package io.barnabas.broker.handler.group;

import static io.barnabas.broker.access.ApiPermissions.TO_ACT_AS_BROKER;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.offset.OffsetCopies;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.barnabas.protocol.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** Has a group's coordinator commit its offsets. */
public final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequest> {
  private static final Pattern ADMIN_CLIENT = Pattern.compile("adminclient-\\d+|barnabas-cli");

  private final HostedCoordinators<GroupCoordinator> coordinators;

  public OffsetCommitHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<OffsetCommitRequest> call) {
    OffsetCommitRequest request = call.request();
    Optional<String> link =
        request.unknownTaggedFields().isEmpty() ? Optional.empty() : OffsetCopies.linkOf(request);
    call.answer(
        (link.isPresent()
                ? copy(call, link.get())
                : call.rights().ifAllowed(GROUP, request.groupId(), () -> commit(call)))
            .exceptionally(Failure.told(why -> refusal(request.topics(), why.error()))));
  }

  /** Refuses all offsets of a request alike. */
  public static OffsetCommitResponse refusal(OffsetCommitRequest request, ErrorCode error) {
    return refusal(request.topics(), error);
  }

  /** From the broker that coordinates a mirror link. */
  private CompletionStage<OffsetCommitResponse> copy(Call<OffsetCommitRequest> call, String link) {
    OffsetCommitRequest request = call.request();
    return call.rights()
        .decide(
            () -> {
              call.rights().require(TO_ACT_AS_BROKER, CLUSTER, CLUSTER_NAME);
              return request.groupId();
            })
        .thenCompose(
            group -> coordinators.ask(call.shard(), group, it -> it.offsets().copy(link, request)));
  }

  private CompletionStage<OffsetCommitResponse> commit(Call<OffsetCommitRequest> call) {
    OffsetCommitRequest request = call.request();
    Sifted<OffsetCommitRequestTopic> topics =
        Sifted.of(
            request.topics(), topic -> call.rights().allowTopic(topic.name(), topic.topicId()));
    request.topics(topics.allowed());
    OffsetCommitResponse refused = refusal(topics.refused(), ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    return (request.generationIdOrMemberEpoch() < 0 && request.memberId().isEmpty()
            ? commitWithoutMember(call)
            : coordinators.ask(
                call.shard(),
                request.groupId(),
                coordinator -> coordinator.offsets().commit(request, call.version())))
        .exceptionally(Failure.told(why -> refusal(topics.allowed(), why.error())))
        .thenApply(answer -> answer.topics(Sifted.together(answer.topics(), refused.topics())));
  }

  /**
   * A reset is audited. The protocol does not tell it from the commit of a consumer that assigns
   * its own partitions, so the client id and the group's state must.
   */
  private CompletionStage<OffsetCommitResponse> commitWithoutMember(
      Call<OffsetCommitRequest> call) {
    record Committed(OffsetCommitResponse response, boolean isReset) {}
    OffsetCommitRequest request = call.request();
    if (ADMIN_CLIENT.matcher(call.info().clientId()).matches()) {
      call.rights().expectReset(request.groupId());
    }
    return coordinators
        .ask(
            call.shard(),
            request.groupId(),
            coordinator -> {
              boolean isReset = coordinator.offsets().looksLikeReset(request);
              return coordinator
                  .offsets()
                  .commit(request, call.version())
                  .thenAnswer(response -> new Committed(response, isReset));
            })
        .thenApply(
            committed -> {
              if (committed.isReset()) {
                call.rights().expectReset(request.groupId());
              }
              return committed.response();
            });
  }

  private static OffsetCommitResponse refusal(
      List<OffsetCommitRequestTopic> topics, ErrorCode error) {
    return new OffsetCommitResponse()
        .topics(topics.stream().map(topic -> refusal(topic, error)).toList());
  }

  private static OffsetCommitResponseTopic refusal(
      OffsetCommitRequestTopic topic, ErrorCode error) {
    return new OffsetCommitResponseTopic()
        .name(topic.name())
        .topicId(topic.topicId())
        .partitions(
            topic.partitions().stream()
                .map(
                    partition ->
                        new OffsetCommitResponsePartition()
                            .partitionIndex(partition.partitionIndex())
                            .errorCode(error.code()))
                .toList());
  }
}
