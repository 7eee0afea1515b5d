package io.barnabas.broker.handler.transaction;

import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.transaction.EndRequest;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.protocol.message.EndTxnRequest;
import io.barnabas.protocol.message.EndTxnResponse;

/** Has a producer's coordinator commit or abort its transaction. */
public final class EndTxnHandler implements ApiHandler<EndTxnRequest> {
  private static final int FIRST_VERSION_WITH_FENCED = 2;

  /** Its answer has the epoch that the producer goes on with (KIP-890). */
  private static final int FIRST_VERSION_THAT_RAISES_EPOCH = 5;

  private final HostedCoordinators<TransactionCoordinator> coordinators;

  public EndTxnHandler(HostedCoordinators<TransactionCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<EndTxnRequest> call) {
    EndTxnRequest request = call.request();
    EndRequest end =
        new EndRequest(
            request.transactionalId(),
            new ProducerIdentity(request.producerId(), request.producerEpoch()),
            request.committed(),
            call.version() >= FIRST_VERSION_THAT_RAISES_EPOCH);

    call.answer(
        coordinators
            .askFor(
                call, TRANSACTIONAL_ID, request.transactionalId(), it -> it.endAfterRecords(end))
            .thenApply(
                next -> new EndTxnResponse().producerId(next.id()).producerEpoch(next.epoch()))
            .exceptionally(Failure.told(why -> refusal(why, call.version()))));
  }

  private static EndTxnResponse refusal(Failure why, short version) {
    return new EndTxnResponse()
        .errorCode(Refusal.of(why, version, FIRST_VERSION_WITH_FENCED).code());
  }
}
