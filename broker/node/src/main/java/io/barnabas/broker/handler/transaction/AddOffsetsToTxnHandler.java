package io.barnabas.broker.handler.transaction;

import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TRANSACTIONAL_ID;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.transaction.Participant;
import io.barnabas.coordinator.transaction.TransactionCoordinator;
import io.barnabas.protocol.message.AddOffsetsToTxnRequest;
import io.barnabas.protocol.message.AddOffsetsToTxnResponse;
import java.util.Set;

/** Adds to a transaction the partition that has the offsets of a group. */
public final class AddOffsetsToTxnHandler implements ApiHandler<AddOffsetsToTxnRequest> {
  private static final int FIRST_VERSION_WITH_FENCED = 2;

  private final HostedCoordinators<TransactionCoordinator> coordinators;
  private final HostedCoordinators<GroupCoordinator> groups;

  public AddOffsetsToTxnHandler(
      HostedCoordinators<TransactionCoordinator> coordinators,
      HostedCoordinators<GroupCoordinator> groups) {
    this.coordinators = coordinators;
    this.groups = groups;
  }

  @Override
  public void handle(Call<AddOffsetsToTxnRequest> call) {
    AddOffsetsToTxnRequest request = call.request();
    ProducerIdentity producer = new ProducerIdentity(request.producerId(), request.producerEpoch());
    Participant offsets =
        new Participant(InternalTopics.OFFSETS, groups.partitionOf(request.groupId()));
    call.answer(
        call.rights()
            .ifAllowed(
                TRANSACTIONAL_ID,
                request.transactionalId(),
                () -> {
                  call.rights().require(GROUP, request.groupId());
                  return coordinators.ask(
                      call.shard(),
                      request.transactionalId(),
                      coordinator ->
                          coordinator.addForClient(
                              request.transactionalId(), producer, Set.of(offsets)));
                })
            .thenApply(_ -> new AddOffsetsToTxnResponse())
            .exceptionally(Failure.told(why -> refusal(why, call.version()))));
  }

  private static AddOffsetsToTxnResponse refusal(Failure why, short version) {
    return new AddOffsetsToTxnResponse()
        .errorCode(Refusal.of(why, version, FIRST_VERSION_WITH_FENCED).code());
  }
}
