package io.barnabas.broker.handler.acl;

import static io.barnabas.environment.task.Stages.recovery;
import static io.barnabas.metadata.acl.Operation.ALTER;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateAclsResponse.AclCreationResult;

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
            .ifAllowed(
                ALTER,
                () -> {
                  access.requireAuthorizer();
                  return controller.submit(call.shard(), new Command.CreateAcls(call.request()));
                })
            .exceptionally(recovery(failure -> refusal(call.request(), Failure.of(failure)))));
  }

  private static CreateAclsResponse refusal(CreateAclsRequest request, Failure failure) {
    return new CreateAclsResponse()
        .results(
            request.creations().stream()
                .map(
                    _ ->
                        new AclCreationResult()
                            .errorCode(failure.error().code())
                            .errorMessage(failure.message()))
                .toList());
  }
}
