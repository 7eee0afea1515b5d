package io.barnabas.cli.transactions;

import io.barnabas.cli.Console;
import io.barnabas.cli.TabTable;
import io.barnabas.cli.ToolVersion;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ActiveProducer;
import io.barnabas.client.admin.ProducerAdmin;
import io.barnabas.client.metadata.Outcome;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the producers of a partition. */
@Command(
    name = "describe-producers",
    versionProvider = ToolVersion.class,
    description = "Show the producers that write to a partition.")
final class DescribeProducersAction implements Runnable {
  private final Console console;
  private final Supplier<Cluster> clusters;
  @Mixin private final OnePartition partition = new OnePartition();

  @Option(
      names = "--broker-id",
      paramLabel = "ID",
      description = "The broker to ask; without it, the partition's leader.")
  private @Nullable Integer brokerId;

  DescribeProducersAction(Console console, Supplier<Cluster> clusters) {
    this.console = console;
    this.clusters = clusters;
  }

  @Override
  public void run() {
    TabTable table =
        new TabTable(
            "ProducerId",
            "ProducerEpoch",
            "LatestCoordinatorEpoch",
            "LastSequence",
            "LastTimestamp",
            "CurrentTransactionStartOffset");
    try (Cluster cluster = clusters.get()) {
      describe(new ProducerAdmin(cluster))
          .values()
          .forEach(found -> found.orThrow().forEach(producer -> add(table, producer)));
    }
    table.print(console.out());
  }

  private SortedMap<TopicPartition, Outcome<List<ActiveProducer>>> describe(ProducerAdmin admin) {
    List<TopicPartition> asked = List.of(partition.value());
    return brokerId == null ? admin.describe(asked) : admin.describe(brokerId, asked);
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
