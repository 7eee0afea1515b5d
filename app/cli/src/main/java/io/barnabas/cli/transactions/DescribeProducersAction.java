package io.barnabas.cli.transactions;

import io.barnabas.cli.TextTable;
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
    var found = describe(cluster, brokerId, List.of(partition.value())).values();
    new TextTable<>(found.stream().flatMap(it -> it.orThrow().stream()).toList())
        .column("ProducerId", ActiveProducer::producerId)
        .column("ProducerEpoch", ActiveProducer::producerEpoch)
        .column("LatestCoordinatorEpoch", ActiveProducer::coordinatorEpoch)
        .column("LastSequence", ActiveProducer::lastSequence)
        .column("LastTimestamp", ActiveProducer::lastTimestampMs)
        .column(
            "CurrentTransactionStartOffset",
            it -> it.hasOpenTransaction() ? it.transactionStartOffset() : "None")
        .printTabbed(out);
  }

  static SortedMap<TopicPartition, Outcome<List<ActiveProducer>>> describe(
      Cluster cluster, @Nullable Integer brokerId, List<TopicPartition> partitions) {
    ProducerAdmin admin = new ProducerAdmin(cluster);
    return brokerId == null ? admin.describe(partitions) : admin.describe(brokerId, partitions);
  }
}
