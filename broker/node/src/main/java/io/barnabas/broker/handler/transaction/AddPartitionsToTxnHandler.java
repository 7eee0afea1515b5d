package io.barnabas.broker.handler.transaction;

import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.transaction.Participant;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTopic;
import io.barnabas.protocol.message.AddPartitionsToTxnRequest.AddPartitionsToTxnTransaction;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnPartitionResult;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnResult;
import io.barnabas.protocol.message.AddPartitionsToTxnResponse.AddPartitionsToTxnTopicResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Adds partitions to transactions: to one for a client, to several, or only to look, for another
 * broker.
 */
public final class AddPartitionsToTxnHandler implements ApiHandler<AddPartitionsToTxnRequest> {
  private static final int FIRST_VERSION_WITH_FENCED = 2;
  private static final int FIRST_VERSION_OF_BROKERS = 4;

  private final Supplier<ClusterImage> image;
  private final HostedCoordinators<TransactionCoordinator> coordinators;

  public AddPartitionsToTxnHandler(
      Supplier<ClusterImage> image, HostedCoordinators<TransactionCoordinator> coordinators) {
    this.image = image;
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<AddPartitionsToTxnRequest> call) {
    call.answer(
        call.version() < FIRST_VERSION_OF_BROKERS
            ? forClient(call)
            : call.rights()
                .ifAllowedOnCluster(() -> forBroker(call))
                .exceptionally(
                    Failure.coded(code -> new AddPartitionsToTxnResponse().errorCode(code))));
  }

  private CompletionStage<AddPartitionsToTxnResponse> forBroker(
      Call<AddPartitionsToTxnRequest> call) {
    return Stages.gather(
            call.request().transactions(), transaction -> results(call.shard(), transaction))
        .thenApply(results -> new AddPartitionsToTxnResponse().resultsByTransaction(results));
  }

  private CompletionStage<AddPartitionsToTxnResult> results(
      Shard asker, AddPartitionsToTxnTransaction transaction) {
    String id = transaction.transactionalId();
    ProducerIdentity producer =
        new ProducerIdentity(transaction.producerId(), transaction.producerEpoch());
    Set<Participant> asked = participants(transaction.topics());
    return coordinators
        .ask(
            asker,
            id,
            coordinator ->
                transaction.verifyOnly()
                    ? coordinator.verify(id, producer, asked)
                    : coordinator.add(id, producer, asked))
        .<Function<Participant, ErrorCode>>thenApply(
            found -> one -> found.contains(one) ? ErrorCode.NONE : ErrorCode.TRANSACTION_ABORTABLE)
        .exceptionally(
            Failure.told(
                why -> {
                  ErrorCode error = Refusal.of(why, Short.MAX_VALUE, FIRST_VERSION_WITH_FENCED);
                  return _ -> error;
                }))
        .thenApply(
            errors ->
                new AddPartitionsToTxnResult()
                    .transactionalId(id)
                    .topicResults(topicResults(transaction.topics(), errors)));
  }

  /** All are added or none. */
  private CompletionStage<AddPartitionsToTxnResponse> forClient(
      Call<AddPartitionsToTxnRequest> call) {
    AddPartitionsToTxnRequest request = call.request();
    List<AddPartitionsToTxnTopic> topics = request.v3AndBelowTopics();
    Set<Participant> asked = participants(topics);
    String id = request.v3AndBelowTransactionalId();
    if (!call.rights().allow(TRANSACTIONAL_ID, id)) {
      return CompletableFuture.completedStage(
          answer(topics, _ -> ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED));
    }
    Map<Participant, ErrorCode> obstacles = obstacles(call.rights(), asked);
    if (!obstacles.isEmpty()) {
      return CompletableFuture.completedStage(
          answer(topics, one -> obstacles.getOrDefault(one, ErrorCode.OPERATION_NOT_ATTEMPTED)));
    }
    ProducerIdentity producer =
        new ProducerIdentity(request.v3AndBelowProducerId(), request.v3AndBelowProducerEpoch());
    return coordinators
        .ask(call.shard(), id, coordinator -> coordinator.addForClient(id, producer, asked))
        .thenApply(_ -> ErrorCode.NONE)
        .exceptionally(
            Failure.told(why -> Refusal.of(why, call.version(), FIRST_VERSION_WITH_FENCED)))
        .thenApply(error -> answer(topics, _ -> error));
  }

  /** Why partitions can't be added: the client may not write to them, or they are not there. */
  private Map<Participant, ErrorCode> obstacles(Rights rights, Set<Participant> asked) {
    ClusterImage current = image.get();
    Map<Participant, ErrorCode> obstacles = new HashMap<>();
    for (Participant one : asked) {
      if (InternalTopics.contains(one.topic()) || !rights.allow(TOPIC, one.topic())) {
        obstacles.put(one, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
      } else if (current.topics().findPartition(one.topic(), one.partition()) == null) {
        obstacles.put(one, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      }
    }
    return obstacles;
  }

  private static Set<Participant> participants(List<AddPartitionsToTxnTopic> topics) {
    Set<Participant> participants = new HashSet<>();
    for (AddPartitionsToTxnTopic topic : topics) {
      topic.partitions().forEach(index -> participants.add(new Participant(topic.name(), index)));
    }
    return participants;
  }

  private static AddPartitionsToTxnResponse answer(
      List<AddPartitionsToTxnTopic> topics, Function<Participant, ErrorCode> errors) {
    return new AddPartitionsToTxnResponse().resultsByTopicV3AndBelow(topicResults(topics, errors));
  }

  private static List<AddPartitionsToTxnTopicResult> topicResults(
      List<AddPartitionsToTxnTopic> topics, Function<Participant, ErrorCode> errors) {
    return topics.stream()
        .map(
            topic ->
                new AddPartitionsToTxnTopicResult()
                    .name(topic.name())
                    .resultsByPartition(
                        topic.partitions().stream()
                            .map(index -> result(new Participant(topic.name(), index), errors))
                            .toList()))
        .toList();
  }

  private static AddPartitionsToTxnPartitionResult result(
      Participant participant, Function<Participant, ErrorCode> errors) {
    return new AddPartitionsToTxnPartitionResult()
        .partitionIndex(participant.partition())
        .partitionErrorCode(errors.apply(participant).code());
  }
}
