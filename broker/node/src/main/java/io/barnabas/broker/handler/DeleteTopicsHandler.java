package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_DELETE_TOPIC;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.quota.Limited;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest.DeleteTopicState;
import io.barnabas.protocol.message.DeleteTopicsResponse;
import io.barnabas.protocol.message.DeleteTopicsResponse.DeletableTopicResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Has the controller delete topics. */
public final class DeleteTopicsHandler implements ApiHandler<DeleteTopicsRequest> {
  private static final short FIRST_VERSION_WITH_DELETION_DISABLED = 3;

  /** Clients of older versions do not know that a quota may refuse them (KIP-599). */
  private static final short FIRST_STRICT_VERSION = 5;

  private final ControllerClient controller;

  public DeleteTopicsHandler(ControllerClient controller) {
    this.controller = controller;
  }

  @Override
  public void handle(Call<DeleteTopicsRequest> call) {
    Rights rights = call.rights();
    Sifted<DeleteTopicState> known =
        Sifted.of(asked(call.request()), topic -> canBeJudged(rights, topic));
    Failure unknown = new Failure(ErrorCode.UNKNOWN_TOPIC_ID, ErrorCode.UNKNOWN_TOPIC_ID.message());
    Sifted<DeleteTopicState> topics =
        Sifted.of(known.allowed(), topic -> mayDelete(rights, topic.name(), topic.topicId()));
    call.answer(
        call.quotas()
            .change(
                call.shard(),
                call.info().requester(),
                call.info().clientId(),
                topics.allowed(),
                topic -> call.quotas().partitionsOf(topic.name(), topic.topicId()),
                call.version() >= FIRST_STRICT_VERSION)
            .thenCompose(limited -> delete(call, limited))
            .thenApply(
                answer ->
                    answer.responses(
                        Sifted.together(
                            answer.responses(),
                            topics.refused().stream().map(it -> denial(rights, it)).toList())))
            .thenApply(answer -> withRefusals(answer, known.refused(), unknown))
            .thenApply(answer -> forVersion(call.version(), answer)));
  }

  private CompletionStage<DeleteTopicsResponse> delete(
      Call<DeleteTopicsRequest> call, Limited<DeleteTopicState> topics) {
    DeleteTopicsRequest request = call.request().topicNames(List.of()).topics(topics.allowed());
    return controller
        .submit(call.shard(), new Command.DeleteTopics(request))
        .exceptionally(
            Failure.told(why -> withRefusals(new DeleteTopicsResponse(), request.topics(), why)))
        .thenApply(answer -> withRefusals(answer, topics.refused(), Failure.ABOVE_QUOTA))
        .thenApply(answer -> answer.throttleTimeMs(topics.throttleTimeMs()));
  }

  private static DeleteTopicsResponse withRefusals(
      DeleteTopicsResponse answer, List<DeleteTopicState> topics, Failure failure) {
    return answer.responses(
        Sifted.together(
            answer.responses(), topics.stream().map(topic -> refusal(topic, failure)).toList()));
  }

  private static DeleteTopicsResponse forVersion(short version, DeleteTopicsResponse answer) {
    if (version < FIRST_VERSION_WITH_DELETION_DISABLED) {
      answer.responses().stream()
          .filter(result -> result.errorCode() == ErrorCode.TOPIC_DELETION_DISABLED.code())
          .forEach(result -> result.errorCode(ErrorCode.INVALID_REQUEST.code()));
    }
    return answer;
  }

  /** The topics of either list; older versions have only names. */
  private static List<DeleteTopicState> asked(DeleteTopicsRequest request) {
    return Stream.concat(
            request.topics().stream(),
            request.topicNames().stream().map(name -> new DeleteTopicState().name(name)))
        .toList();
  }

  /**
   * The controller may know an id that this broker has not heard of yet, and would not ask ACLs.
   */
  private static boolean canBeJudged(Rights rights, DeleteTopicState topic) {
    return topic.topicId().equals(Uuid.ZERO)
        || rights.topicName(topic.topicId()) != null
        || rights.coverAll();
  }

  private static boolean mayDelete(Rights rights, @Nullable String name, Uuid id) {
    String known = id.equals(Uuid.ZERO) ? name : rights.topicName(id);
    return known == null
        || ((rights.coverAll() || rights.allow(TOPIC, known))
            && rights.allowOnTopicOrCluster(TO_DELETE_TOPIC, known));
  }

  private static DeletableTopicResult denial(Rights rights, DeleteTopicState topic) {
    String name = Objects.toString(topic.name(), topic.topicId().toString());
    return refusal(topic, Failure.of(rights.denial(TO_DELETE_TOPIC, TOPIC, name)));
  }

  private static DeletableTopicResult refusal(DeleteTopicState topic, Failure failure) {
    return new DeletableTopicResult()
        .name(topic.name())
        .topicId(topic.topicId())
        .errorCode(failure.error().code())
        .errorMessage(failure.message());
  }
}
