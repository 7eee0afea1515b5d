package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteGroupsResponse;
import io.barnabas.protocol.message.DeleteGroupsResponse.DeletableGroupResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Has the coordinators of groups delete them. */
public final class DeleteGroupsHandler implements ApiHandler<DeleteGroupsRequest> {
  private final HostedCoordinators<GroupCoordinator> coordinators;

  public DeleteGroupsHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<DeleteGroupsRequest> call) {
    call.answer(
        Stages.gather(
                call.request().groupsNames().stream().distinct().toList(),
                groupId -> delete(call, groupId))
            .thenApply(results -> new DeleteGroupsResponse().results(results)));
  }

  private CompletionStage<DeletableGroupResult> delete(
      Call<DeleteGroupsRequest> call, String groupId) {
    return call.rights()
        .ifAllowed(
            GROUP,
            groupId,
            () ->
                deleteShareState(call.shard(), groupId)
                    .thenCompose(_ -> deleteWhole(call.shard(), groupId)))
        .thenApply(complete -> new DeletableGroupResult())
        .exceptionally(
            Failure.explained(
                (code, why) -> new DeletableGroupResult().errorCode(code).errorMessage(why)))
        .thenApply(result -> result.groupId(groupId));
  }

  private CompletionStage<Void> deleteShareState(Shard asker, String groupId) {
    return coordinators.ask(asker, groupId, it -> ShareGroups.of(it).offsets().deleteAll(groupId));
  }

  /** A group with many offsets is deleted in pieces, each of which has to be asked for. */
  private CompletionStage<Boolean> deleteWhole(Shard asker, String groupId) {
    return coordinators
        .ask(asker, groupId, coordinator -> coordinator.administration().delete(groupId))
        .thenCompose(
            complete ->
                complete ? CompletableFuture.completedStage(true) : deleteWhole(asker, groupId));
  }
}
