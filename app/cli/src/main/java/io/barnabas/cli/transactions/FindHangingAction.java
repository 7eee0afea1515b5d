package io.barnabas.cli.transactions;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.TextTable;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Looks for transactions that hang. */
@Command(
    name = "find-hanging",
    description = "Find transactions that partitions wait for and no coordinator will end.")
final class FindHangingAction extends TransactionAction {
  @Option(
      names = "--broker-id",
      paramLabel = "ID",
      description = "Look through the partitions of this broker.")
  private @Nullable Integer brokerId;

  @Option(names = "--topic", paramLabel = "TOPIC", description = "Look through this topic only.")
  private @Nullable String topic;

  @Option(names = "--partition", paramLabel = "N", description = "One partition of the topic.")
  private @Nullable Integer partition;

  @Option(
      names = "--max-transaction-timeout",
      paramLabel = "MINUTES",
      defaultValue = "15",
      description = "Leave out transactions that were written to since (${DEFAULT-VALUE}).")
  private int maxTimeoutMinutes;

  @Override
  public void run() {
    refuse(topic == null && brokerId == null, "say where to look: with --topic or --broker-id");
    refuse(topic == null && partition != null, "--partition needs a --topic");
    super.run();
  }

  @Override
  void run(Cluster cluster, PrintStream out) {
    List<HangingTransactions.Hanging> found =
        new HangingTransactions(cluster, brokerId)
            .olderThan(TimeUnit.MINUTES.toMillis(maxTimeoutMinutes), partitions(cluster));
    long nowMs = System.currentTimeMillis();
    new TextTable<>(found)
        .column("Topic", it -> it.partition().topic())
        .column("Partition", it -> it.partition().partition())
        .column("ProducerId", it -> it.producer().producerId())
        .column("ProducerEpoch", it -> it.producer().producerEpoch())
        .column("CoordinatorEpoch", it -> it.producer().coordinatorEpoch())
        .column("StartOffset", it -> it.producer().transactionStartOffset())
        .column("LastTimestamp", it -> it.producer().lastTimestampMs())
        .column(
            "Duration(min)",
            it -> TimeUnit.MILLISECONDS.toMinutes(nowMs - it.producer().lastTimestampMs()))
        .printTabbed(out);
  }

  private List<TopicPartition> partitions(Cluster cluster) {
    ClusterView view =
        topic == null ? cluster.describeAllTopics() : cluster.describeTopics(List.of(topic), false);
    var wanted = view.partitions();
    wanted.values().removeIf(it -> !isWanted(it));
    return wanted.keySet().stream().sorted().toList();
  }

  private boolean isWanted(PartitionView view) {
    return (partition == null || view.index() == partition)
        && (brokerId == null || view.replicas().contains(brokerId));
  }
}
