package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.cluster.balance.MoveOptions;
import io.barnabas.cli.cluster.grow.TokenJoin;
import io.barnabas.client.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Adds a machine to a running cluster. */
@Command(
    name = "join",
    sortOptions = false,
    description = {
      "Have a machine join: copy this installation there, start a node with the settings of"
          + " the others, and give it its share of the partitions. Its line is added to the file "
          + "of hosts.",
      "",
      "Without SSH, run it on the new machine with --token. It then sets up and starts this installation's node."
    },
    footer = {
      "",
      "Examples:",
      "  barnabas cluster join --hosts hosts kafka4 broker.rack=b",
      "  barnabas cluster join --token H4sIAAAA... kafka2"
    })
public final class JoinCommand implements Callable<Integer> {
  private final Console console;
  @Mixin private final HostsOptions options = new HostsOptions();
  @Mixin private final MoveOptions moves = new MoveOptions();
  @Mixin private final TokenJoin byToken = new TokenJoin();

  @Parameters(
      paramLabel = "HOST",
      arity = "0..*",
      description =
          "The machine, as a line of the file names it: its name, and any setting=value of its own.")
  private List<String> words = List.of();

  public JoinCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    if (byToken.isWanted()) {
      options.requireNoHosts();
      byToken.run(console, words, options.commandConfig(), options.timeout());
      return 0;
    }
    if (words.isEmpty()) {
      throw new UsageException("name the machine that is to join, or give --token on that machine");
    }
    Fleet fleet = options.fleet(console);
    String line = String.join(" ", words);
    Host host = Host.parse(line);
    Predicate<Installation> isJoining = node -> node.host().name().equals(host.name());
    List<Installation> before = new ArrayList<>(fleet.look().requireAll());
    try (Cluster cluster = fleet.client(before.stream().filter(isJoining.negate()).toList())) {
      cluster.refresh();
      if (before.stream().noneMatch(isJoining)) {
        before.add(Installation.on(host, fleet.ssh()));
      }
      new Distribution(fleet, before, Release.own(), Optional.empty())
          .to(isJoining.and(node -> !node.isUp()));
      fleet.hosts().add(line);
      List<Installation> joining = List.of(Installation.on(host, fleet.ssh()));
      fleet.start(joining);
      new HealthWatch(fleet, cluster, joining).await(Health::absence);
      moves.balancing(cluster, console, Set.of()).carryOut();
    }
    fleet.say(host.name() + " has joined, and has its share.");
    return 0;
  }
}
