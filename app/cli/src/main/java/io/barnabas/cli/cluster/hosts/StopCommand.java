package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.Console;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Stops all nodes that can be reached. */
@Command(
    name = "stop",
    sortOptions = false,
    description = {
      "Stop all nodes in order, controllers and ZooKeeper last, and wait until they have "
          + "ended."
    },
    footer = {"", "Example:", "  barnabas cluster stop --hosts hosts"})
public final class StopCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final HostsOptions options = new HostsOptions();

  public StopCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Fleet fleet = options.fleet(console);
    AtOnce<Installation> found = fleet.look();
    fleet.stop(found.results().stream().filter(node -> !node.isNew()).toList());
    // In the wrong folder nothing runs either, and the cluster is not stopped for all that.
    found.requireAll().forEach(Installation::config);
    fleet.say("The cluster is stopped.");
    return 0;
  }
}
