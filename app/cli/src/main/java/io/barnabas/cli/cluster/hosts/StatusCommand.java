package io.barnabas.cli.cluster.hosts;

import static io.barnabas.cli.Patience.patiently;

import io.barnabas.cli.Console;
import io.barnabas.cli.TextTable;
import io.barnabas.client.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what runs where, and whether all is well. */
@Command(
    name = "status",
    sortOptions = false,
    description = {
      "Show what runs on each host. The exit code is 0 if all nodes run and all replicas "
          + "are in sync."
    },
    footer = {"", "Example:", "  barnabas cluster status --hosts hosts"})
public final class StatusCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final HostsOptions options = new HostsOptions();

  public StatusCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Fleet fleet = options.fleet(console);
    AtOnce<Installation> found = fleet.look();
    print(found.results());
    List<Installation> nodes = found.requireAll();
    Optional<String> lack =
        nodes.stream()
            .filter(node -> !node.isUp())
            .findFirst()
            .map(node -> "not all runs on " + node.host().name())
            .or(() -> lackIn(fleet, nodes));
    fleet.say(
        lack.map(it -> "Not well: " + it + ".")
            .orElse("All nodes run, and all replicas are in sync."));
    return lack.isEmpty() ? 0 : 1;
  }

  private static Optional<String> lackIn(Fleet fleet, List<Installation> nodes) {
    try (Cluster cluster = fleet.client(nodes)) {
      return patiently(cluster, () -> Health.of(cluster, nodes)).lack(0);
    }
  }

  private void print(List<Installation> nodes) {
    new TextTable<>(nodes)
        .column("HOST", it -> it.host().name())
        .column("NODE", it -> it.isNew() ? "-" : it.id())
        .column("ROLES", it -> it.isNew() ? "-" : it.roles())
        .column("ADDRESS", it -> it.isNew() ? "-" : it.address().orElse("-"))
        .column("RUNNING", it -> it.isNew() ? "-" : running(it))
        .column("VERSION", it -> it.isNew() ? "not installed" : it.version())
        .printTabbed(console.out());
    console.out().flush();
  }

  private static String running(Installation node) {
    List<String> titles =
        Stream.of(Server.values()).filter(node::runs).map(it -> it.title).toList();
    return titles.isEmpty() ? "-" : String.join(",", titles);
  }
}
