package io.barnabas.broker.handler.acl;

import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DescribeAclsResponse;

/**
 * Passes ACL requests to an authorizer plugin, which stores the ACLs itself.
 *
 * @param builtIn handles the request if there is no plugin, and rejects unauthorized clients
 */
public record PluginAclHandler<Q extends Message>(AccessControl access, ApiHandler<Q> builtIn)
    implements ApiHandler<Q> {
  @Override
  public void handle(Call<Q> call) {
    if (access.external().isPresent() && call.rights().cover(CLUSTER, CLUSTER_NAME)) {
      call.answer(
          call.rights()
              .ifAllowedOnCluster(
                  () ->
                      access
                          .external()
                          .get()
                          .administer(call.asker(), call.request(), call.shard()))
              .exceptionally(Failure.told(why -> refusal(call.request(), why))));
    } else {
      builtIn.handle(call);
    }
  }

  private static Message refusal(Message request, Failure why) {
    return switch (request) {
      case CreateAclsRequest it -> CreateAclsHandler.refusal(it, why);
      case DeleteAclsRequest it -> DeleteAclsHandler.refusal(it, why);
      default ->
          new DescribeAclsResponse().errorCode(why.error().code()).errorMessage(why.message());
    };
  }
}
