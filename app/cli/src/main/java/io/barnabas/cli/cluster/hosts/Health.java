package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.quorum.Voters;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.BrokerConfig;
import io.barnabas.console.cluster.HealthReading;
import io.barnabas.metadata.placement.Redundancy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Holds what a running cluster says of itself at one moment.
 *
 * @param nodes those that should be in it
 */
record Health(List<Installation> nodes, ClusterView view, Voters voters) {
  private static final int PROBE_MS = 8_000;

  static Health of(Cluster cluster, List<Installation> nodes) {
    List<Installation> zooKeepers =
        nodes.stream().filter(node -> node.host().hasZooKeeper()).toList();
    Voters voters =
        zooKeepers.isEmpty() ? Voters.ofControllers(cluster) : Ensemble.votersOf(zooKeepers);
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

  /**
   * What would fail if a node stopped now. Kafka's metadata lists a dead broker for some seconds,
   * so each is asked.
   *
   * @param allowsOutage whether to pass over what would also fail with all nodes in sync
   */
  Optional<String> objectionTo(int node, Cluster cluster, boolean allowsOutage) {
    Set<Integer> silent = new TreeSet<>(HealthReading.of(cluster, PROBE_MS).unreachable());
    silent.remove(node);
    if (!silent.isEmpty()) {
      return Optional.of("brokers %s do not respond".formatted(silent));
    }
    Map<String, Integer> minIsr =
        new ConfigAdmin(cluster).minIsrByTopic(List.copyOf(view.topics().keySet()));
    return view.topics().keySet().stream()
        .filter(it -> !minIsr.containsKey(it))
        .findFirst()
        .map("the configs of %s can't be read; that needs DESCRIBE_CONFIGS"::formatted)
        .or(() -> redundancy(0).objectionTo(node, it -> minIsr.getOrDefault(it, 1), allowsOutage));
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
