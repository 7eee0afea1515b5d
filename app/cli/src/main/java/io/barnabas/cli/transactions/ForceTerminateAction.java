package io.barnabas.cli.transactions;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.TransactionAdmin;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Ends the transaction of a transactional id. */
@Command(
    name = "forceTerminateTransaction",
    description = "Abort the transaction of a transactional id, and shut its producer out.")
final class ForceTerminateAction extends TransactionAction {
  @Option(
      names = {"--transactionalId", "--transactional-id"},
      paramLabel = "ID",
      required = true,
      description = "The transactional id. Required.")
  private String transactionalId = "";

  @Override
  void run(Cluster cluster, PrintStream out) {
    new TransactionAdmin(cluster).terminate(transactionalId);
  }
}
