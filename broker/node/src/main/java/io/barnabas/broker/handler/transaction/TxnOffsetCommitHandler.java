package io.barnabas.broker.handler.transaction;

import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.handler.group.OffsetCommitHandler;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.transaction.TransactionParticipants;
import io.barnabas.broker.transaction.TransactionalProducer;
import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.offset.TransactionalCommit;
import io.barnabas.environment.Shard;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.TxnOffsetCommitRequest;
import io.barnabas.protocol.message.TxnOffsetCommitRequest.TxnOffsetCommitRequestTopic;
import io.barnabas.protocol.message.TxnOffsetCommitResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Commits a group's offsets as part of a transaction. The coordinator of the transaction has to
 * know of it first, or the offsets would never hear of the transaction's end.
 */
public final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequest> {
  /** To older clients COORDINATOR_LOAD_IN_PROGRESS is fatal here (KAFKA-7296). */
  private static final int FIRST_VERSION_WITH_LOADING = 2;

  private static final int FIRST_VERSION_WITH_ABORTABLE = 4;

  /** Older clients have sent AddOffsetsToTxn before. */
  private static final int FIRST_VERSION_THAT_ADDS = 5;

  private final TransactionParticipants participants;
  private final HostedCoordinators<GroupCoordinator> groups;

  public TxnOffsetCommitHandler(
      TransactionParticipants participants, HostedCoordinators<GroupCoordinator> groups) {
    this.participants = participants;
    this.groups = groups;
  }

  @Override
  public void handle(Call<TxnOffsetCommitRequest> call) {
    TxnOffsetCommitRequest request = call.request();
    call.answer(
        call.rights()
            .ifAllowed(
                TRANSACTIONAL_ID,
                request.transactionalId(),
                () -> {
                  call.rights().require(GROUP, request.groupId());
                  return commit(call);
                })
            .exceptionally(Failure.told(why -> refusal(call, told(why, call.version()))))
            .thenApply(
                answer ->
                    call.version() < FIRST_VERSION_WITH_LOADING ? withoutLoading(answer) : answer));
  }

  private static TxnOffsetCommitResponse withoutLoading(TxnOffsetCommitResponse answer) {
    answer.topics().stream()
        .flatMap(topic -> topic.partitions().stream())
        .filter(it -> it.errorCode() == ErrorCode.COORDINATOR_LOAD_IN_PROGRESS.code())
        .forEach(it -> it.errorCode(ErrorCode.COORDINATOR_NOT_AVAILABLE.code()));
    return answer;
  }

  private CompletionStage<TxnOffsetCommitResponse> commit(Call<TxnOffsetCommitRequest> call) {
    TxnOffsetCommitRequest request = call.request();
    Sifted<TxnOffsetCommitRequestTopic> topics =
        Sifted.of(
            request.topics(), topic -> call.rights().allowTopic(topic.name(), topic.topicId()));
    request.topics(topics.refused());
    TxnOffsetCommitResponse refused = refusal(call, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    request.topics(topics.allowed());
    return (topics.allowed().isEmpty()
            ? CompletableFuture.completedStage(new TxnOffsetCommitResponse())
            : commitAllowed(call))
        .exceptionally(Failure.told(why -> refusal(call, told(why, call.version()))))
        .thenApply(answer -> answer.topics(Sifted.together(answer.topics(), refused.topics())));
  }

  private CompletionStage<TxnOffsetCommitResponse> commitAllowed(
      Call<TxnOffsetCommitRequest> call) {
    TxnOffsetCommitRequest request = call.request();
    return groups.askInTransaction(
        call.shard(),
        request.groupId(),
        new ProducerIdentity(request.producerId(), request.producerEpoch()),
        owner -> enroll(owner, request, call.version()),
        coordinator -> coordinator.offsets().commitInTransaction(request, call.version()));
  }

  private CompletionStage<Void> enroll(Shard asker, TxnOffsetCommitRequest request, short version) {
    return participants
        .contain(
            asker,
            new TransactionalProducer(
                request.transactionalId(), request.producerId(), request.producerEpoch()),
            new TopicPartition(InternalTopics.OFFSETS, groups.partitionOf(request.groupId())),
            version >= FIRST_VERSION_THAT_ADDS)
        .thenCompose(
            isIn ->
                isIn
                    ? CompletableFuture.completedStage(null)
                    : CompletableFuture.failedStage(
                        new RefusedException(
                            ErrorCode.TRANSACTION_ABORTABLE,
                            "the offsets were not added to the transaction")));
  }

  /** Clients try again on COORDINATOR_LOAD_IN_PROGRESS, and with the same coordinator. */
  private static ErrorCode told(Failure failure, short version) {
    ErrorCode error = failure.error();
    return switch (error) {
      case PRODUCER_FENCED -> ErrorCode.INVALID_PRODUCER_EPOCH;
      case CONCURRENT_TRANSACTIONS, NETWORK_EXCEPTION -> ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
      case TRANSACTION_ABORTABLE ->
          version < FIRST_VERSION_WITH_ABORTABLE ? ErrorCode.INVALID_TXN_STATE : error;
      default -> error;
    };
  }

  private static TxnOffsetCommitResponse refusal(
      Call<TxnOffsetCommitRequest> call, ErrorCode error) {
    TransactionalCommit commit = new TransactionalCommit(call.request(), call.version());
    return commit.answer(OffsetCommitHandler.refusal(commit.ordinary(), error));
  }
}
