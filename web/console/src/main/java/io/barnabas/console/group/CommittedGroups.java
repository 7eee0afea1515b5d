package io.barnabas.console.group;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.BrokerGroups;
import io.barnabas.client.admin.GroupDescription;
import io.barnabas.client.admin.GroupMember;
import io.barnabas.client.admin.ListedGroup;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.message.ListGroupsRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The members and committed offsets of a cluster's groups. Every commit and completed rebalance
 * appends to {@code __consumer_offsets}. If a broker's partitions of that topic have not grown, its
 * groups are only listed, not read again.
 */
record CommittedGroups(Map<Integer, CommittedGroups.OfBroker> brokers) {
  static final CommittedGroups NONE = new CommittedGroups(Map.of());

  private static final String OFFSETS_TOPIC = "__consumer_offsets";
  private static final String EMPTY = "Empty";

  /** In other group states, members join and leave without a write to the offsets topic. */
  private static final Set<String> AT_REST = Set.of(EMPTY, "Stable");

  record Group(
      String id,
      String state,
      String protocol,
      List<GroupMember> members,
      Map<TopicPartition, Long> offsets) {}

  /**
   * @param logEnds the end offsets of the broker's partitions of the offsets topic, taken before
   *     the groups were read; empty if any is unknown
   * @param isSettled whether the previous read saw the same end offsets. Clients see a new high
   *     watermark slightly before the coordinator does, so the first read may miss a commit.
   */
  record OfBroker(
      Map<TopicPartition, Long> logEnds,
      Set<ListedGroup> listed,
      boolean isSettled,
      List<Group> groups) {}

  /** All groups, sorted by id. */
  List<Group> groups() {
    Map<String, Group> all = new TreeMap<>();
    brokers.values().forEach(broker -> broker.groups().forEach(it -> all.put(it.id(), it)));
    return List.copyOf(all.values());
  }

  CommittedGroups update(Cluster cluster) {
    ClusterView view = cluster.describeTopics(List.of(OFFSETS_TOPIC), false);
    Map<Integer, OfBroker> now = new HashMap<>();
    for (int broker : view.nodes().keySet()) {
      now.put(broker, update(new BrokerGroups(cluster, broker), view));
    }
    return new CommittedGroups(now);
  }

  private OfBroker update(BrokerGroups source, ClusterView view) {
    List<ListedGroup> listed =
        source.list(new ListGroupsRequest()).stream()
            .filter(it -> it.isOfConsumers() || it.type().equals("streams"))
            .toList();
    Map<TopicPartition, Long> logEnds = listed.isEmpty() ? Map.of() : logEnds(source, view);
    OfBroker before = brokers.get(source.broker());
    boolean isSame =
        before != null
            && !logEnds.isEmpty()
            && logEnds.equals(before.logEnds())
            && before.listed().equals(Set.copyOf(listed))
            && listed.stream().allMatch(it -> AT_REST.contains(it.state()));
    return before != null && isSame && before.isSettled()
        ? before
        : new OfBroker(logEnds, Set.copyOf(listed), isSame, read(source, listed));
  }

  private static Map<TopicPartition, Long> logEnds(BrokerGroups source, ClusterView view) {
    TopicView topic = view.topic(OFFSETS_TOPIC);
    List<TopicPartition> led =
        Stream.ofNullable(topic)
            .flatMap(it -> it.partitions().stream())
            .filter(it -> it.leaderId() == source.broker())
            .map(it -> new TopicPartition(OFFSETS_TOPIC, it.index()))
            .toList();
    Map<TopicPartition, Long> ends =
        new OffsetLookup(source.cluster()).findAvailable(view, led, OffsetSpec.LATEST);
    // Some services list the offsets topic but store their offsets elsewhere.
    boolean isInUse = ends.values().stream().anyMatch(end -> end > 0);
    return isInUse && ends.size() == led.size() ? ends : Map.of();
  }

  private static List<Group> read(BrokerGroups source, List<ListedGroup> listed) {
    Map<String, GroupDescription> described =
        source.describe(listed.stream().filter(it -> !it.state().equals(EMPTY)).toList());
    Map<String, Map<TopicPartition, Long>> offsets =
        source.offsets(listed.stream().map(ListedGroup::id).toList());
    List<Group> groups = new ArrayList<>();
    for (ListedGroup it : listed) {
      GroupDescription group = described.get(it.id());
      Map<TopicPartition, Long> committed = offsets.get(it.id());
      if (committed != null && group != null) {
        groups.add(new Group(it.id(), group.state(), it.type(), group.members(), committed));
      } else if (committed != null && it.state().equals(EMPTY)) {
        groups.add(new Group(it.id(), EMPTY, it.type(), List.of(), committed));
      }
    }
    return groups;
  }
}
