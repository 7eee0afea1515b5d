package io.barnabas.cli.transactions;

import io.barnabas.cli.TabTable;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.TransactionAdmin;
import io.barnabas.protocol.message.ListTransactionsRequest;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists transactional ids. */
@Command(
    name = "list",
    description = "List transactional ids and what their transactions are up to.")
final class ListAction extends TransactionAction {
  @Option(
      names = "--duration-filter",
      paramLabel = "MS",
      description = "Only transactions that have lasted longer than this.")
  private long longerThanMs = -1;

  @Option(
      names = "--transactional-id-pattern",
      paramLabel = "REGEX",
      description = "Only transactional ids that match.")
  private @Nullable String pattern;

  @Override
  void run(Cluster cluster, PrintStream out) {
    TabTable table =
        new TabTable("TransactionalId", "Coordinator", "ProducerId", "TransactionState");
    new TransactionAdmin(cluster)
        .list(
            new ListTransactionsRequest()
                .durationFilter(longerThanMs)
                .transactionalIdPattern(pattern))
        .forEach(
            (coordinator, found) ->
                found.forEach(
                    one ->
                        table.add(
                            one.transactionalId(), coordinator, one.producerId(), one.state())));
    table.print(out);
  }
}
