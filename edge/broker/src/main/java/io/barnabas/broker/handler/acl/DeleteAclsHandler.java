package io.barnabas.broker.handler.acl;

import static io.barnabas.environment.task.Stages.recovery;
import static io.barnabas.metadata.acl.Operation.ALTER;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;

/** Has the controller take ACLs away. */
public final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequest> {
  private final AccessControl access;
  private final ControllerClient controller;

  public DeleteAclsHandler(AccessControl access, ControllerClient controller) {
    this.access = access;
    this.controller = controller;
  }

  @Override
  public void handle(Call<DeleteAclsRequest> call) {
    call.answer(
        call.rights()
            .ifAllowed(
                ALTER,
                () -> {
                  access.requireAuthorizer();
                  return controller.submit(call.shard(), new Command.DeleteAcls(call.request()));
                })
            .exceptionally(recovery(failure -> refusal(call.request(), Failure.of(failure)))));
  }

  private static DeleteAclsResponse refusal(DeleteAclsRequest request, Failure failure) {
    return new DeleteAclsResponse()
        .filterResults(
            request.filters().stream()
                .map(
                    _ ->
                        new DeleteAclsFilterResult()
                            .errorCode(failure.error().code())
                            .errorMessage(failure.message()))
                .toList());
  }
}
