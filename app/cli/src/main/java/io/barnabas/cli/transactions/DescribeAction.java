package io.barnabas.cli.transactions;

import static java.util.stream.Collectors.joining;

import io.barnabas.cli.TextTable;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.TransactionAdmin;
import io.barnabas.client.admin.TransactionView;
import java.io.PrintStream;
import java.util.List;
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

    long nowMs = System.currentTimeMillis();
    boolean hasBegun = found.startTimeMs() >= 0;
    new TextTable<>(List.of(found))
        .column("CoordinatorId", TransactionView::coordinatorId)
        .column("TransactionalId", _ -> transactionalId)
        .column("ProducerId", TransactionView::producerId)
        .column("ProducerEpoch", TransactionView::producerEpoch)
        .column("TransactionState", TransactionView::state)
        .column("TransactionTimeoutMs", TransactionView::timeoutMs)
        .column("CurrentTransactionStartTimeMs", it -> hasBegun ? it.startTimeMs() : "None")
        .column("TransactionDurationMs", it -> hasBegun ? nowMs - it.startTimeMs() : "None")
        .column(
            "TopicPartitions",
            it -> it.partitions().stream().map(TopicPartition::toString).collect(joining(",")))
        .printTabbed(out);
  }
}
