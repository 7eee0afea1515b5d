package io.barnabas.broker.handler.transaction;

import static io.barnabas.broker.access.ApiPermissions.TO_PRODUCE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.transaction.ProducerIds;
import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.transaction.InitializationRequest;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gives producers their identity: to an idempotent one a new id each time it asks, to a
 * transactional one what its coordinator says.
 */
public final class InitProducerIdHandler implements ApiHandler<InitProducerIdRequest> {
  private static final int NONE = -1;
  private static final int FIRST_VERSION_WITH_FENCED = 4;

  private final List<ProducerIds> idsByShard;
  private final HostedCoordinators<TransactionCoordinator> coordinators;

  /**
   * @param idsByShard the ids of each shard, by its index
   */
  public InitProducerIdHandler(
      List<ProducerIds> idsByShard, HostedCoordinators<TransactionCoordinator> coordinators) {
    this.idsByShard = idsByShard;
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<InitProducerIdRequest> call) {
    InitProducerIdRequest request = call.request();
    if ((request.producerId() == NONE) != (request.producerEpoch() == NONE)) {
      call.answer(refusal(ErrorCode.INVALID_REQUEST));
      return;
    }
    call.answer(
        identity(call)
            .thenApply(
                producer ->
                    new InitProducerIdResponse()
                        .producerId(producer.id())
                        .producerEpoch(producer.epoch()))
            .exceptionally(
                Failure.told(
                    why -> refusal(Refusal.of(why, call.version(), FIRST_VERSION_WITH_FENCED)))));
  }

  private CompletionStage<ProducerIdentity> identity(Call<InitProducerIdRequest> call) {
    InitProducerIdRequest request = call.request();
    String transactionalId = request.transactionalId();
    if (transactionalId == null) {
      if (!mayWriteIdempotently(call.rights())) {
        return CompletableFuture.failedStage(Rights.refusal(CLUSTER));
      }
      return idsByShard
          .get(call.shard().index())
          .next()
          .thenApply(id -> new ProducerIdentity(id, (short) 0));
    }
    ProducerIdentity known =
        request.producerId() == NONE
            ? null
            : new ProducerIdentity(request.producerId(), request.producerEpoch());
    InitializationRequest initialization =
        new InitializationRequest(transactionalId, request.transactionTimeoutMs(), known);
    return coordinators.askFor(
        call,
        TRANSACTIONAL_ID,
        transactionalId,
        coordinator -> coordinator.initialize(initialization));
  }

  /** Who may write to any topic may do so idempotently (KIP-679). */
  private static boolean mayWriteIdempotently(Rights rights) {
    return rights.cover(CLUSTER, CLUSTER_NAME)
        || rights.coverSome(TO_PRODUCE, TOPIC)
        || rights.allowOnCluster();
  }

  private static InitProducerIdResponse refusal(ErrorCode error) {
    return new InitProducerIdResponse().errorCode(error.code()).producerEpoch((short) NONE);
  }
}
