package io.barnabas.cli.transactions;

import io.barnabas.cli.ConnectionOptions;
import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command behind kafka-transactions.sh. */
@Command(
    name = "kafka-transactions.sh",
    sortOptions = false,
    customSynopsis = "kafka-transactions.sh --bootstrap-server HOST:PORT ACTION [OPTION]...",
    description = "Shows the transactions of producers, and ends those that hang.",
    footer = {
      "",
      "A transaction hangs when a partition waits for its end and no coordinator knows of it.",
      "Readers of committed records then wait, too. Example, to find and end such a one:",
      "  kafka-transactions.sh --bootstrap-server localhost:9092 find-hanging --broker-id 1",
      "  kafka-transactions.sh --bootstrap-server localhost:9092 abort --topic orders \\",
      "    --partition 0 --start-offset 1234"
    })
public final class TransactionsCommand implements Callable<Integer> {
  final PrintStream out;

  @Mixin final ConnectionOptions connection = new ConnectionOptions();

  private TransactionsCommand(PrintStream out) {
    this.out = out;
  }

  /** The command with its actions. */
  public static CommandLine create(Console console) {
    return new CommandLine(new TransactionsCommand(console.out()))
        .addSubcommand(new ListAction())
        .addSubcommand(new DescribeAction())
        .addSubcommand(new DescribeProducersAction())
        .addSubcommand(new AbortAction())
        .addSubcommand(new FindHangingAction())
        .addSubcommand(new ForceTerminateAction());
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(TransactionsCommand::create, arguments);
  }

  @Override
  public Integer call() {
    throw new UsageException(
        "say what to do: list, describe, describe-producers, abort, find-hanging or"
            + " forceTerminateTransaction");
  }
}
