package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.Console;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Installs or upgrades all nodes. */
@Command(
    name = "distribute",
    sortOptions = false,
    description = {
      "Copy this installation to all hosts over ssh, and give new nodes their ids and "
          + "addresses. The first three are controllers too, unless there is a ZooKeeper. A node "
          + "that runs takes the copy at its next start by barnabas cluster."
    },
    footer = {"", "Example:", "  barnabas cluster distribute --hosts hosts"})
public final class DistributeCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final HostsOptions options = new HostsOptions();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "Settings for all nodes. Without it nodes keep theirs, and a new cluster gets config/server.properties.")
  private @Nullable Path config;

  @Option(names = "--from", paramLabel = "PATH", description = "Another unpacked archive to copy.")
  private @Nullable Path from;

  public DistributeCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Fleet fleet = options.fleet(console);
    Optional<String> common =
        Optional.ofNullable(config).map(file -> new TextFile(file).readProperties());
    List<Installation> nodes = fleet.look().requireAll();
    new Distribution(fleet, nodes, from == null ? Release.own() : new Release(from), common)
        .to(_ -> true);
    fleet.say(
        "Next: barnabas cluster "
            + (nodes.stream().anyMatch(Installation::isUp) ? "rolling-restart" : "start")
            + options.asTyped());
    return 0;
  }
}
