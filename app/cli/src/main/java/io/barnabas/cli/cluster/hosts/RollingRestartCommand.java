package io.barnabas.cli.cluster.hosts;

import static io.barnabas.cli.Patience.patiently;

import io.barnabas.cli.Console;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.LeaderElectionAdmin;
import io.barnabas.observability.status.NodeRelease;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restarts one node after the other, while clients go on. */
@Command(
    name = "rolling-restart",
    sortOptions = false,
    description = {
      "Restart one node after the other. Each waits until all replicas are in sync and all "
          + "controllers in touch. Topics with one replica are not waited for; they pause while "
          + "their node is away."
    },
    footer = {"", "Example:", "  barnabas cluster rolling-restart --hosts hosts"})
public final class RollingRestartCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final HostsOptions options = new HostsOptions();

  @Option(
      names = "--allow-outage",
      description = "Go on though there are too few controllers or ZooKeepers to keep a majority.")
  private boolean allowsOutage;

  public RollingRestartCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    Fleet fleet = options.fleet(console);
    List<Installation> nodes = fleet.look().requireAll();
    try (Cluster cluster = fleet.client(nodes)) {
      requireNoOlderNode(cluster, nodes);
      // A run that was broken off may have left a node stopped.
      fleet.start(nodes.stream().filter(node -> !node.isUp()).toList());
      HealthWatch watch = new HealthWatch(fleet, cluster, nodes);
      Health health = watch.awaitWhole();
      List<Installation> due = inOrder(nodes, health);
      for (Installation node : due) {
        fleet.say(node.host(), "restarting, %d of %d".formatted(due.indexOf(node) + 1, due.size()));
        health = restart(node, health, watch);
      }
      patiently(
          cluster,
          () -> new LeaderElectionAdmin(cluster).elect(LeaderElectionAdmin.Kind.PREFERRED, null));
    }
    fleet.say("All nodes are restarted, and all replicas are in sync.");
    return 0;
  }

  /** Otherwise the first node would be stopped, and then refuse to start. */
  private static void requireNoOlderNode(Cluster cluster, List<Installation> nodes) {
    nodes.stream()
        .filter(node -> node.runs(Server.BARNABAS))
        .sorted(Comparator.comparing(node -> !node.isBroker()))
        .flatMap(node -> refusalOf(node, cluster).stream())
        .findFirst()
        .ifPresent(
            why -> {
              throw new ClientException(why + ". No node was stopped.");
            });
  }

  /** A node that does not respond is left to the health checks, which come before any stop. */
  private static Optional<String> refusalOf(Installation node, Cluster cluster) {
    try {
      var request = TaskStatus.request(node.id());
      return NodeRelease.refusal(
          node.id(),
          node.release(),
          node.isBroker()
              ? cluster.ask(node.id(), request, DescribeClusterResponse.class)
              : cluster.askAny(request, DescribeClusterResponse.class));
    } catch (ClientException _) {
      return Optional.empty();
    }
  }

  /** The leader of the voters comes last, so that there is one election only. */
  private List<Installation> inOrder(List<Installation> nodes, Health health) {
    for (Installation node : nodes) {
      if (isNeeded(node, health) && !allowsOutage) {
        throw new ClientException(
            "without %s the cluster has no majority or no broker. Have three nodes that vote, or say --allow-outage."
                .formatted(node.host().name()));
      }
    }
    return nodes.stream()
        .filter(node -> node.runs(Server.BARNABAS) || node.runs(Server.ZOOKEEPER))
        .sorted(Comparator.comparing(node -> node.id() == health.voters().leader()))
        .toList();
  }

  private static boolean isNeeded(Installation node, Health health) {
    return health.redundancy(0).needsVoteOf(node.id())
        || health.view().nodes().keySet().equals(Set.of(node.id()));
  }

  private static Health restart(Installation node, Health before, HealthWatch watch)
      throws InterruptedException {
    var _ = watch.await(health -> health.objectionTo(node.id(), watch.cluster(), true));
    warnOfPauses(node, before, watch);
    watch.fleet().stop(List.of(node));
    if (!isNeeded(node, before)) {
      // Else what a broker still remembers of the node could be taken for its return.
      watch.await(
          health ->
              health.view().nodes().containsKey(node.id())
                  ? Optional.of("the cluster does not miss broker " + node.id())
                  : Optional.empty());
    }
    watch.fleet().start(List.of(node));
    return watch.awaitWhole();
  }

  private static void warnOfPauses(Installation node, Health health, HealthWatch watch) {
    Cluster cluster = watch.cluster();
    Map<String, List<ConfigEntry>> configs =
        patiently(
            cluster,
            () ->
                new ConfigAdmin(cluster)
                    .describeTopics(List.copyOf(cluster.describeAllTopics().topics().keySet())));
    List<String> paused =
        health
            .redundancy(0)
            .topicsThatNeed(
                node.id(), topic -> ConfigAdmin.minIsr(configs.getOrDefault(topic, List.of())));
    if (!paused.isEmpty()) {
      watch
          .fleet()
          .say(
              node.host(),
              "these topics have no replica to spare, and pause: " + String.join(", ", paused));
    }
  }
}
