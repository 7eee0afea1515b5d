package io.barnabas.broker.controller;

import static io.barnabas.broker.access.ApiPermissions.operationOn;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.session.BrokerSessions;
import io.barnabas.metadata.store.NotLeaderException;
import io.barnabas.metadata.store.SharedStore;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Has the store answer what the nodes that share it ask each other.
 *
 * @param home the controller's shard
 * @param operation what the sender has to be allowed to do to the cluster
 * @param refusal makes the answer that has only an error code
 */
public record QuorumHandler<Q extends Message>(
    Shard home, SharedStore store, Operation operation, Function<Short, Message> refusal)
    implements ApiHandler<Q> {

  /**
   * Also notes who fetches: the end of the connection that a node follows by is the first sign of
   * its death.
   */
  public static ApiHandler<FetchRequest> following(
      Shard home, SharedStore store, BrokerSessions sessions) {
    QuorumHandler<FetchRequest> handler =
        new QuorumHandler<>(
            home,
            store,
            operationOn(CLUSTER, ApiKey.FETCH),
            error -> new FetchResponse().errorCode(error));
    return call -> {
      int node = Math.max(call.request().replicaId(), call.request().replicaState().replicaId());
      long connection = call.connection().id();
      if (call.rights().coverCluster(handler.operation())) {
        home.execute(() -> sessions.onFollowed(connection, node));
      }
      handler.handle(call);
    };
  }

  @Override
  public void handle(Call<Q> call) {
    if (!call.rights().allowOnCluster(operation)) {
      call.answer(refusal.apply(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code()));
      return;
    }
    call.answer(
        Stages.ask(
            call.shard(),
            home,
            () ->
                store
                    .answer(call.info().apiKey(), call.request(), call.version())
                    .exceptionallyCompose(recovery(this::unavailable))));
  }

  /** The other side's library takes this answer as it takes none. */
  private CompletionStage<Message> unavailable(Throwable failure) {
    return failure instanceof NotLeaderException
        ? CompletableFuture.completedStage(refusal.apply(ErrorCode.BROKER_NOT_AVAILABLE.code()))
        : CompletableFuture.failedStage(failure);
  }
}
