package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_COPY_TOPICS;
import static io.barnabas.broker.access.ApiPermissions.TO_CREATE_TOPIC;
import static io.barnabas.broker.access.ApiPermissions.TO_SEE_NEW_CONFIGS;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.quota.Limited;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.controller.RestoredTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.barnabas.protocol.mirror.MirrorOrigin;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Has the controller create topics. */
public final class CreateTopicsHandler implements ApiHandler<CreateTopicsRequest> {
  private static final int UNKNOWN = -1;

  /** Clients of older versions do not know that a quota may refuse them (KIP-599). */
  private static final short FIRST_STRICT_VERSION = 6;

  private final ControllerClient controller;

  public CreateTopicsHandler(ControllerClient controller) {
    this.controller = controller;
  }

  @Override
  public void handle(Call<CreateTopicsRequest> call) {
    Rights rights = call.rights();
    Sifted<CreatableTopic> topics =
        Sifted.of(
            call.request().topics(),
            topic ->
                rights.allowOnTopicOrCluster(TO_CREATE_TOPIC, topic.name())
                    && (!(RestoredTopic.isIn(topic) || MirrorOrigin.isIn(topic))
                        || rights.coverCluster(TO_COPY_TOPICS)));

    call.answer(
        call.quotas()
            .change(
                call.shard(),
                call.info().requester(),
                call.info().clientId(),
                topics.allowed(),
                CreateTopicsHandler::partitions,
                call.version() >= FIRST_STRICT_VERSION)
            .thenCompose(limited -> create(call, limited))
            .thenApply(answer -> withoutHiddenConfigs(rights, answer))
            .thenApply(
                answer ->
                    answer.topics(
                        Sifted.together(
                            answer.topics(),
                            topics.refused().stream().map(it -> denial(rights, it)).toList()))));
  }

  private static CreatableTopicResult denial(Rights rights, CreatableTopic topic) {
    boolean isCopy = RestoredTopic.isIn(topic) || MirrorOrigin.isIn(topic);
    return refusal(
        topic,
        new Failure(
            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            rights.denial(TO_CREATE_TOPIC, TOPIC, topic.name()).getMessage()
                + (isCopy ? ", or " + TO_COPY_TOPICS + " on the cluster" : "")));
  }

  private static int partitions(CreatableTopic topic) {
    return topic.assignments().isEmpty()
        ? Math.max(1, topic.numPartitions())
        : topic.assignments().size();
  }

  private CompletionStage<CreateTopicsResponse> create(
      Call<CreateTopicsRequest> call, Limited<CreatableTopic> topics) {
    CreateTopicsRequest request = call.request().topics(topics.allowed());
    return controller
        .submit(call.shard(), new Command.CreateTopics(request))
        .exceptionally(
            Failure.told(why -> withRefusals(new CreateTopicsResponse(), request.topics(), why)))
        .thenApply(answer -> withRefusals(answer, topics.refused(), Failure.ABOVE_QUOTA))
        .thenApply(answer -> answer.throttleTimeMs(topics.throttleTimeMs()));
  }

  private static CreateTopicsResponse withRefusals(
      CreateTopicsResponse answer, List<CreatableTopic> topics, Failure failure) {
    return answer.topics(
        Sifted.together(
            answer.topics(), topics.stream().map(topic -> refusal(topic, failure)).toList()));
  }

  /** Who may create a topic may still not see how it came out. */
  private static CreateTopicsResponse withoutHiddenConfigs(
      Rights rights, CreateTopicsResponse answer) {
    for (CreatableTopicResult topic : answer.topics()) {
      if (topic.errorCode() == ErrorCode.NONE.code()
          && !rights.cover(TO_SEE_NEW_CONFIGS, TOPIC, topic.name())) {
        topic
            .topicConfigErrorCode(ErrorCode.TOPIC_AUTHORIZATION_FAILED.code())
            .numPartitions(UNKNOWN)
            .replicationFactor((short) UNKNOWN)
            .configs(List.of());
      }
    }
    return answer;
  }

  private static CreatableTopicResult refusal(CreatableTopic topic, Failure failure) {
    return new CreatableTopicResult()
        .name(topic.name())
        .errorCode(failure.error().code())
        .errorMessage(failure.message());
  }
}
