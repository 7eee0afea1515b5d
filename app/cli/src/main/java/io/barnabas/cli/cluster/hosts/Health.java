package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.BrokerConfig;
import io.barnabas.metadata.placement.Redundancy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds what a running cluster says of itself at one moment.
 *
 * @param nodes those that should be in it
 */
record Health(List<Installation> nodes, ClusterView view, Voters voters) {
  static Health of(Cluster cluster, List<Installation> nodes) {
    List<Installation> zooKeepers =
        nodes.stream().filter(node -> node.host().hasZooKeeper()).toList();
    Voters voters =
        zooKeepers.isEmpty() ? Voters.ofControllers(cluster) : Voters.ofZooKeepers(zooKeepers);
    return new Health(nodes, cluster.describeAllTopics(), voters);
  }

  /**
   * @param sinceMs what was heard of voters before that does not count
   */
  Redundancy redundancy(long sinceMs) {
    List<Redundancy.Copies> partitions = new ArrayList<>();
    for (TopicView topic : view.allTopics()) {
      topic
          .partitions()
          .forEach(
              it ->
                  partitions.add(
                      new Redundancy.Copies(
                          topic.name(), it.index(), it.replicas(), it.inSyncReplicas())));
    }
    return new Redundancy(voters.all(), voters.inTouchSince(sinceMs), partitions);
  }

  /** Says which node has yet to take its place. */
  Optional<String> absence() {
    return nodes.stream().flatMap(node -> absenceOf(node).stream()).findFirst();
  }

  private Optional<String> absenceOf(Installation node) {
    BrokerConfig config = node.config();
    if (config.cluster().isBroker() && !view.nodes().containsKey(config.nodeId())) {
      return Optional.of(
          "broker %d on %s is not in service".formatted(config.nodeId(), node.host().name()));
    }
    boolean wantsVote = node.isController() && config.cluster().quorum().joinsByItself();
    return wantsVote && !voters.all().contains(config.nodeId())
        ? Optional.of(
            "controller %d on %s has no vote".formatted(config.nodeId(), node.host().name()))
        : Optional.empty();
  }

  /** Says the first thing that is not as it should be. */
  Optional<String> lack(long sinceMs) {
    return absence().or(() -> redundancy(sinceMs).lack());
  }
}
