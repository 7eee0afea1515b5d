package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.Console;
import io.barnabas.client.Cluster;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Starts all nodes that can be reached. */
@Command(
    name = "start",
    sortOptions = false,
    description = {
      "Start all nodes that do not run, ZooKeeper first, and wait until they are a cluster."
    },
    footer = {"", "Example:", "  barnabas cluster start --hosts hosts"})
public final class StartCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final HostsOptions options = new HostsOptions();

  public StartCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    Fleet fleet = options.fleet(console);
    AtOnce<Installation> found = fleet.look();
    found.failures().forEach(failure -> fleet.say("Left out: " + failure));
    fleet.start(found.results());
    List<Installation> nodes = found.requireAll();
    try (Cluster cluster = fleet.client(nodes)) {
      new HealthWatch(fleet, cluster, nodes).await(Health::absence);
      fleet.say(
          "The cluster is ready: --bootstrap-server "
              + cluster.config().bootstrapServers().getFirst());
    }
    return 0;
  }
}
