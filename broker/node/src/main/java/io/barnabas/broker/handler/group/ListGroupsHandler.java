package io.barnabas.broker.handler.group;

import static io.barnabas.config.acl.ResourceType.GROUP;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.function.Predicate;

/** Lists the groups of all coordinators on this broker. */
public final class ListGroupsHandler implements ApiHandler<ListGroupsRequest> {
  private final HostedCoordinators<GroupCoordinator> coordinators;

  public ListGroupsHandler(HostedCoordinators<GroupCoordinator> coordinators) {
    this.coordinators = coordinators;
  }

  @Override
  public void handle(Call<ListGroupsRequest> call) {
    ListGroupsRequest request = call.request();
    call.answer(
        coordinators
            .askAll(call.shard(), coordinator -> coordinator.administration().list(request))
            .thenCompose(call.rights().deciding(groups -> answer(groups, seen(call.rights()))))
            .exceptionally(Failure.coded(code -> new ListGroupsResponse().errorCode(code))));
  }

  private static ListGroupsResponse answer(
      List<List<ListedGroup>> groups, Predicate<ListedGroup> isSeen) {
    return new ListGroupsResponse()
        .groups(groups.stream().flatMap(List::stream).filter(isSeen).toList());
  }

  /** All groups for who may describe the cluster; else those that the client may describe. */
  private static Predicate<ListedGroup> seen(Rights rights) {
    return rights.coverAll() ? _ -> true : group -> rights.cover(GROUP, group.groupId());
  }
}
