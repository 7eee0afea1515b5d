package io.barnabas.cli.transactions;

import io.barnabas.client.Cluster;
import java.io.PrintStream;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParentCommand;

/** A subcommand of kafka-transactions.sh, which connects with the parent command's options. */
abstract class TransactionAction implements Runnable {
  @ParentCommand private @Nullable TransactionsCommand tool;

  @Override
  public void run() {
    try (Cluster cluster = Objects.requireNonNull(tool).connection.cluster()) {
      run(cluster, tool.out);
    }
  }

  abstract void run(Cluster cluster, PrintStream out);
}
