package io.barnabas.broker.handler.acl;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteAclsResponse.DeleteAclsFilterResult;
import java.util.Collections;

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
            .ifAllowedOnCluster(
                () -> {
                  access.requireAuthorizer();
                  return controller.submit(call.shard(), new Command.DeleteAcls(call.request()));
                })
            .exceptionally(Failure.told(why -> refusal(call.request(), why))));
  }

  static DeleteAclsResponse refusal(DeleteAclsRequest request, Failure failure) {
    var each =
        new DeleteAclsFilterResult()
            .errorCode(failure.error().code())
            .errorMessage(failure.message());
    return new DeleteAclsResponse()
        .filterResults(Collections.nCopies(request.filters().size(), each));
  }
}
