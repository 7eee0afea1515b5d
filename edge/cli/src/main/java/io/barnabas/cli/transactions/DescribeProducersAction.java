package io.barnabas.cli.transactions;

import io.barnabas.cli.TabTable;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ActiveProducer;
import io.barnabas.client.admin.ProducerAdmin;
import io.barnabas.client.metadata.Outcome;
import java.io.PrintStream;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the producers of a partition. */
@Command(name = "describe-producers", description = "Show the producers that write to a partition.")
final class DescribeProducersAction extends TransactionAction {
  @Mixin private final OnePartition partition = new OnePartition();

  @Option(
      names = "--broker-id",
      paramLabel = "ID",
      description = "The broker to ask; without it, the partition's leader.")
  private @Nullable Integer brokerId;

  @Override
  void run(Cluster cluster, PrintStream out) {
    TabTable table =
        new TabTable(
            "ProducerId",
            "ProducerEpoch",
            "LatestCoordinatorEpoch",
            "LastSequence",
            "LastTimestamp",
            "CurrentTransactionStartOffset");
    describe(cluster, brokerId, List.of(partition.value()))
        .values()
        .forEach(found -> found.orThrow().forEach(producer -> add(table, producer)));
    table.print(out);
  }

  static SortedMap<TopicPartition, Outcome<List<ActiveProducer>>> describe(
      Cluster cluster, @Nullable Integer brokerId, List<TopicPartition> partitions) {
    ProducerAdmin admin = new ProducerAdmin(cluster);
    return brokerId == null ? admin.describe(partitions) : admin.describe(brokerId, partitions);
  }

  private static void add(TabTable table, ActiveProducer producer) {
    table.add(
        producer.producerId(),
        producer.producerEpoch(),
        producer.coordinatorEpoch(),
        producer.lastSequence(),
        producer.lastTimestampMs(),
        producer.hasOpenTransaction() ? producer.transactionStartOffset() : "None");
  }
}
