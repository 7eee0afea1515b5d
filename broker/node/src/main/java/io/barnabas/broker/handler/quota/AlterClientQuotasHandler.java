package io.barnabas.broker.handler.quota;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import io.barnabas.protocol.message.AlterClientQuotasResponse.EntityData;
import io.barnabas.protocol.message.AlterClientQuotasResponse.EntryData;

/** Has the controller set quotas (KIP-546). */
public final class AlterClientQuotasHandler implements ApiHandler<AlterClientQuotasRequest> {
  private final ControllerClient controller;

  public AlterClientQuotasHandler(ControllerClient controller) {
    this.controller = controller;
  }

  @Override
  public void handle(Call<AlterClientQuotasRequest> call) {
    call.answer(
        call.rights()
            .ifAllowedOnCluster(
                () ->
                    controller.submit(call.shard(), new Command.AlterClientQuotas(call.request())))
            .exceptionally(Failure.told(why -> refusal(call.request(), why))));
  }

  private static AlterClientQuotasResponse refusal(
      AlterClientQuotasRequest request, Failure failure) {
    return new AlterClientQuotasResponse()
        .entries(request.entries().stream().map(entry -> refusal(entry, failure)).toList());
  }

  private static EntryData refusal(AlterClientQuotasRequest.EntryData entry, Failure failure) {
    return new EntryData()
        .errorCode(failure.error().code())
        .errorMessage(failure.message())
        .entity(
            entry.entity().stream()
                .map(
                    part ->
                        new EntityData()
                            .entityType(part.entityType())
                            .entityName(part.entityName()))
                .toList());
  }
}
