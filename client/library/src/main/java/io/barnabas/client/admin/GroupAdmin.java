package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.protocol.message.DeleteGroupsRequest;
import io.barnabas.protocol.message.DeleteGroupsResponse;
import io.barnabas.protocol.message.ListGroupsRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Lists and deletes groups; throws {@link ServerErrorException} if a broker refuses.
 *
 * <pre>{@code
 * new GroupAdmin(cluster).delete("billing");
 * }</pre>
 */
public final class GroupAdmin {
  private final Cluster cluster;

  public GroupAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * The groups of all brokers, sorted by id.
   *
   * @param states names of states, empty for all
   * @param types names of types, empty for all
   */
  public List<ListedGroup> list(Collection<String> states, Collection<String> types) {
    ListGroupsRequest request =
        new ListGroupsRequest().statesFilter(List.copyOf(states)).typesFilter(List.copyOf(types));
    List<ListedGroup> groups = new ArrayList<>();
    for (int broker : cluster.view().nodes().keySet()) {
      groups.addAll(new BrokerGroups(cluster, broker).list(request));
    }
    groups.sort(Comparator.comparing(ListedGroup::id));
    return groups;
  }

  /** Deletes a group that has no members, with its offsets. */
  public void delete(String groupId) {
    DeleteGroupsRequest request = new DeleteGroupsRequest().groupsNames(List.of(groupId));
    Coordinator coordinator = cluster.coordinator(Coordinator.Kind.GROUP, groupId);
    cluster.repeat(
        () ->
            coordinator.ask(
                request,
                DeleteGroupsResponse.class,
                (ignored, answer) -> {
                  answer
                      .results()
                      .forEach(
                          result ->
                              ServerErrorException.check(
                                  result.errorCode(), result.errorMessage()));
                  return answer;
                }));
  }
}
