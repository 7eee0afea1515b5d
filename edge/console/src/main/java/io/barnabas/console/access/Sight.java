package io.barnabas.console.access;

import static io.barnabas.metadata.acl.Operation.DESCRIBE;
import static io.barnabas.metadata.acl.Operation.DESCRIBE_CONFIGS;
import static io.barnabas.metadata.acl.ResourceType.GROUP;
import static io.barnabas.metadata.acl.ResourceType.TOPIC;

import io.barnabas.console.alert.Watch;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.TopicState;
import io.barnabas.console.group.GroupLag;
import io.barnabas.console.topic.TopicPage;
import io.barnabas.console.web.Permit;
import io.barnabas.console.web.Request;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Leaves out of what was read for all visitors what one of them may not see. */
public record Sight(Permit permit) {
  public static Sight of(Request request) {
    return new Sight(request.permit());
  }

  public ClusterState cluster(ClusterState all) {
    SortedMap<String, TopicState> topics = new TreeMap<>(all.topics());
    topics.keySet().removeIf(topic -> !permit.allows(DESCRIBE, TOPIC, topic));
    return new ClusterState(
        all.clusterId(), all.controllerId(), all.brokers(), topics, all.logDirs());
  }

  public List<GroupLag> groups(List<GroupLag> all) {
    return all.stream()
        .filter(group -> permit.allows(DESCRIBE, GROUP, group.id()))
        .map(this::group)
        .toList();
  }

  private GroupLag group(GroupLag all) {
    return new GroupLag(
        all.id(),
        all.state(),
        all.protocol(),
        all.members(),
        all.partitions().stream()
            .filter(it -> permit.allows(DESCRIBE, TOPIC, it.topic()))
            .toList());
  }

  public TopicPage topic(TopicPage all) {
    return permit.allows(DESCRIBE_CONFIGS, TOPIC, all.topic().name())
        ? all
        : new TopicPage(all.topic(), all.partitions(), List.of());
  }

  /** The address of a webhook is its password. */
  public Watch.State alerts(Watch.State all) {
    return permit.isOfAdministrator() ? all : new Watch.State(all.alerts(), List.of());
  }
}
