package io.barnabas.cli.cluster.balance;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.metadata.placement.Balance;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code barnabas cluster balance}. */
@Command(
    name = "balance",
    sortOptions = false,
    description = {
      "Propose moves of partitions until all brokers have about as much on their disks and as much"
          + " to write, say why, and carry them out if asked to. A broker that has joined gets its"
          + " share in this way."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas cluster balance --bootstrap-server localhost:9092",
      "  barnabas cluster balance --bootstrap-server localhost:9092 --execute"
    })
public final class BalanceCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final ConnectionOptions connection = new ConnectionOptions();
  @Mixin private final MoveOptions options = new MoveOptions();

  @Option(names = "--execute", description = "Carry the moves out, and wait for them.")
  private boolean execute;

  public BalanceCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    try (Cluster cluster = connection.cluster()) {
      cluster.refresh();
      Balancing balancing = options.balancing(cluster, console, Set.of());
      Balance.Plan plan = execute ? balancing.run() : balancing.propose();
      if (!execute && !plan.moves().isEmpty()) {
        console.out().println("Nothing is moved yet: --execute does it.");
      } else if (plan.obstacles().isEmpty()) {
        requireAllReplicasUp(cluster);
        console.out().println(verdict(cluster));
      } else {
        throw new ClientException("the cluster is not balanced: " + plan.obstacles().getFirst());
      }
    }
    return 0;
  }

  private String verdict(Cluster cluster) {
    ClusterView view = cluster.describeAllTopics();
    List<TopicView> topics = view.allTopics().stream().filter(it -> !it.internal()).toList();
    long single =
        topics.stream()
            .filter(it -> it.partitions().stream().anyMatch(one -> one.replicas().size() == 1))
            .count();
    if (single == 0 || view.nodes().size() == 1) {
      return "The cluster is balanced" + (execute ? "." : ": nothing to move.");
    }
    String risk =
        "%d of %d topics have one replica, and are lost with a disk. Copy them with barnabas cluster replicate"
            .formatted(single, topics.size());
    if (single == topics.size()) {
      throw new ClientException("the partitions are spread evenly, but " + risk);
    }
    return "The partitions are spread evenly, but " + risk + ".";
  }

  private static void requireAllReplicasUp(Cluster cluster) {
    ClusterView view = cluster.describeAllTopics();
    long waiting =
        view.partitions().values().stream()
            .filter(it -> !view.nodes().keySet().containsAll(it.replicas()))
            .count();
    if (waiting > 0) {
      throw new ClientException(
          "nothing more can move now. Partitions with a replica on a broker that is down: "
              + waiting);
    }
  }
}
