package io.barnabas.broker.controller;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import java.util.function.Function;

/**
 * Hands on what clients ask about the quorum to its leader.
 *
 * @param operation what the client has to be allowed to do to the cluster
 * @param refusal makes the answer that has only an error code, for when there is no leader
 */
public record QuorumClientHandler<Q extends Message, R extends Message>(
    ActiveController controller, Operation operation, Function<Short, R> refusal)
    implements ApiHandler<Q> {
  @Override
  public void handle(Call<Q> call) {
    if (!call.rights().allowOnCluster(operation)) {
      call.answer(refusal.apply(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
      return;
    }
    call.answer(
        Stages.ask(
                call.shard(),
                controller.home(),
                () -> controller.askLeader(call.info().apiKey(), call.request(), call.version()))
            .exceptionally(recovery(_ -> refusal.apply(ErrorCode.NOT_CONTROLLER.code()))));
  }
}
