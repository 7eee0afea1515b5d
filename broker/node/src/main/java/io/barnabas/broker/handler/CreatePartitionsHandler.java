package io.barnabas.broker.handler;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.quota.Limited;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsRequest.CreatePartitionsTopic;
import io.barnabas.protocol.message.CreatePartitionsResponse;
import io.barnabas.protocol.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Has the controller add partitions to topics. */
public final class CreatePartitionsHandler implements ApiHandler<CreatePartitionsRequest> {
  /** Clients of older versions do not know that a quota may refuse them (KIP-599). */
  private static final short FIRST_STRICT_VERSION = 3;

  private final ControllerClient controller;

  public CreatePartitionsHandler(ControllerClient controller) {
    this.controller = controller;
  }

  @Override
  public void handle(Call<CreatePartitionsRequest> call) {
    Sifted<CreatePartitionsTopic> topics =
        Sifted.of(call.request().topics(), topic -> call.rights().allow(TOPIC, topic.name()));
    List<CreatePartitionsTopicResult> denials =
        topics.refused().stream()
            .map(it -> refusal(it, Failure.of(call.rights().denial(TOPIC, it.name()))))
            .toList();
    call.answer(
        call.quotas()
            .change(
                call.shard(),
                call.info().requester(),
                call.info().clientId(),
                topics.allowed(),
                topic ->
                    Math.max(
                        0, topic.count() - call.quotas().partitionsOf(topic.name(), Uuid.ZERO)),
                call.version() >= FIRST_STRICT_VERSION)
            .thenCompose(limited -> create(call, limited))
            .thenApply(answer -> answer.results(Sifted.together(answer.results(), denials))));
  }

  private CompletionStage<CreatePartitionsResponse> create(
      Call<CreatePartitionsRequest> call, Limited<CreatePartitionsTopic> topics) {
    CreatePartitionsRequest request = call.request().topics(topics.allowed());
    return controller
        .submit(call.shard(), new Command.CreatePartitions(request))
        .exceptionally(
            Failure.told(
                why -> withRefusals(new CreatePartitionsResponse(), request.topics(), why)))
        .thenApply(answer -> withRefusals(answer, topics.refused(), Failure.ABOVE_QUOTA))
        .thenApply(answer -> answer.throttleTimeMs(topics.throttleTimeMs()));
  }

  private static CreatePartitionsResponse withRefusals(
      CreatePartitionsResponse answer, List<CreatePartitionsTopic> topics, Failure failure) {
    return answer.results(
        Sifted.together(
            answer.results(), topics.stream().map(topic -> refusal(topic, failure)).toList()));
  }

  private static CreatePartitionsTopicResult refusal(CreatePartitionsTopic topic, Failure failure) {
    return new CreatePartitionsTopicResult()
        .name(topic.name())
        .errorCode(failure.error().code())
        .errorMessage(failure.message());
  }
}
