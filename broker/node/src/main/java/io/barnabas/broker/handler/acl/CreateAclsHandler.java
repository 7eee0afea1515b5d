package io.barnabas.broker.handler.acl;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateAclsResponse.AclCreationResult;
import java.util.Collections;

/** Has the controller make ACLs. */
public final class CreateAclsHandler implements ApiHandler<CreateAclsRequest> {
  private final AccessControl access;
  private final ControllerClient controller;

  public CreateAclsHandler(AccessControl access, ControllerClient controller) {
    this.access = access;
    this.controller = controller;
  }

  @Override
  public void handle(Call<CreateAclsRequest> call) {
    call.answer(
        call.rights()
            .ifAllowedOnCluster(
                () -> {
                  access.requireAuthorizer();
                  return controller.submit(call.shard(), new Command.CreateAcls(call.request()));
                })
            .exceptionally(Failure.told(why -> refusal(call.request(), why))));
  }

  static CreateAclsResponse refusal(CreateAclsRequest request, Failure failure) {
    var each =
        new AclCreationResult().errorCode(failure.error().code()).errorMessage(failure.message());
    return new CreateAclsResponse().results(Collections.nCopies(request.creations().size(), each));
  }
}
