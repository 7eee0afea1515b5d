package io.barnabas.cli.transactions;

import static java.util.stream.Collectors.joining;

import io.barnabas.cli.TabTable;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.TransactionAdmin;
import io.barnabas.client.admin.TransactionView;
import java.io.PrintStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Describes a transactional id. */
@Command(name = "describe", description = "Describe the newest transaction of a transactional id.")
final class DescribeAction extends TransactionAction {
  @Option(
      names = "--transactional-id",
      paramLabel = "ID",
      required = true,
      description = "The transactional id. Required.")
  private String transactionalId = "";

  @Override
  void run(Cluster cluster, PrintStream out) {
    TransactionView found =
        new TransactionAdmin(cluster)
            .describe(transactionalId)
            .orElseThrow(
                () -> new ClientException("there is no transactional id " + transactionalId));

    boolean hasBegun = found.startTimeMs() >= 0;
    TabTable table =
        new TabTable(
            "CoordinatorId",
            "TransactionalId",
            "ProducerId",
            "ProducerEpoch",
            "TransactionState",
            "TransactionTimeoutMs",
            "CurrentTransactionStartTimeMs",
            "TransactionDurationMs",
            "TopicPartitions");
    table.add(
        found.coordinatorId(),
        transactionalId,
        found.producerId(),
        found.producerEpoch(),
        found.state(),
        found.timeoutMs(),
        hasBegun ? found.startTimeMs() : "None",
        hasBegun ? System.currentTimeMillis() - found.startTimeMs() : "None",
        found.partitions().stream().map(TopicPartition::toString).collect(joining(",")));
    table.print(out);
  }
}
