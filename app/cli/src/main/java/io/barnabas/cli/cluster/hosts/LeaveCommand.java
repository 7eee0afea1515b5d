package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.Console;
import io.barnabas.cli.cluster.balance.MoveOptions;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Takes a broker out of a cluster for good. */
@Command(
    name = "leave",
    sortOptions = false,
    description = {
      "Have a broker leave permanently, even if it is down: give all its partitions to others, "
          + "stop it, and have the cluster forget it. Its line is taken out of the file of hosts."
    },
    footer = {"", "Example:", "  barnabas cluster leave --hosts hosts --broker 3"})
public final class LeaveCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final HostsOptions options = new HostsOptions();
  @Mixin private final MoveOptions moves = new MoveOptions();

  @Option(
      names = "--broker",
      paramLabel = "ID",
      required = true,
      description = "The broker that leaves. Required.")
  private int broker;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "Instead of --hosts; then the command waits until you have stopped the broker.")
  private @Nullable String bootstrapServer;

  public LeaveCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (bootstrapServer == null) {
      leave(options.fleet(console));
      return 0;
    }
    try (Cluster cluster = options.client(bootstrapServer)) {
      Departure departure = new Departure(cluster, broker, console.out());
      departure.requireKnown();
      departure.giveAway(moves.balancing(cluster, console, Set.of(broker)));
      departure.end();
    }
    return 0;
  }

  private void leave(Fleet fleet) throws InterruptedException {
    AtOnce<Installation> found = fleet.look();
    List<Installation> nodes = found.results().isEmpty() ? found.requireAll() : found.results();
    List<Installation> leaving = nodes.stream().filter(node -> node.id() == broker).toList();
    if (leaving.stream().anyMatch(node -> node.host().hasZooKeeper())) {
      throw new ClientException(
          "the host of broker "
              + broker
              + " is needed for its ZooKeeper; with --bootstrap-server only the broker leaves");
    }
    try (Cluster cluster = fleet.client(nodes)) {
      Departure departure = new Departure(cluster, broker, console.out());
      if (leaving.isEmpty()) {
        departure.requireKnown();
      }
      departure.giveAway(moves.balancing(cluster, console, Set.of(broker)));
      fleet.stop(leaving);
      departure.end();
    }
    leaving.forEach(node -> fleet.hosts().remove(node.host()));
    found.failures().forEach(failure -> fleet.say("Still in the file of hosts: " + failure));
  }
}
