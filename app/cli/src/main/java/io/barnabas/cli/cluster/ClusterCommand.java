package io.barnabas.cli.cluster;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.cluster.balance.BalanceCommand;
import io.barnabas.cli.cluster.balance.ReplicateCommand;
import io.barnabas.cli.cluster.grow.InitCommand;
import io.barnabas.cli.cluster.hosts.DistributeCommand;
import io.barnabas.cli.cluster.hosts.DrainCommand;
import io.barnabas.cli.cluster.hosts.JoinCommand;
import io.barnabas.cli.cluster.hosts.LeaveCommand;
import io.barnabas.cli.cluster.hosts.MayStopCommand;
import io.barnabas.cli.cluster.hosts.RollingRestartCommand;
import io.barnabas.cli.cluster.hosts.StartCommand;
import io.barnabas.cli.cluster.hosts.StatusCommand;
import io.barnabas.cli.cluster.hosts.StopCommand;
import io.barnabas.cli.container.InstalledImage;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code barnabas cluster}. */
@Command(name = "cluster", description = "Try a cluster out on this machine, and look after one.")
public final class ClusterCommand implements Callable<Integer> {
  private ClusterCommand() {}

  /** The command with its subcommands. */
  public static CommandLine create(Console console) {
    return new CommandLine(new ClusterCommand())
        .addSubcommand(new TryCommand(console))
        .addSubcommand(new DistributeCommand(console))
        .addSubcommand(new StartCommand(console))
        .addSubcommand(new StopCommand(console))
        .addSubcommand(new StatusCommand(console))
        .addSubcommand(new RollingRestartCommand(console))
        .addSubcommand(new BalanceCommand(console))
        .addSubcommand(new InitCommand(console, InstalledImage.find().isPresent()))
        .addSubcommand(new JoinCommand(console))
        .addSubcommand(new ReplicateCommand(console))
        .addSubcommand(new MayStopCommand(console))
        .addSubcommand(new DrainCommand(console))
        .addSubcommand(new LeaveCommand(console));
  }

  @Override
  public Integer call() {
    throw new UsageException(
        "say what to do: try, distribute, start, stop, status, rolling-restart, balance, init, join, replicate, may-stop, drain or leave");
  }
}
