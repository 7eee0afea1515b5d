package io.barnabas.cli.transactions;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ActiveProducer;
import io.barnabas.client.admin.ListedTransaction;
import io.barnabas.client.admin.TransactionAdmin;
import io.barnabas.protocol.message.ListTransactionsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Finds transactions that are open in a partition, and that no coordinator knows to be open there:
 * nobody will ever write their end.
 *
 * @param brokerId whom to ask about partitions; null for their leaders
 */
record HangingTransactions(Cluster cluster, @Nullable Integer brokerId) {
  /** Partitions asked for at once. */
  private static final int BATCH = 500;

  record Hanging(TopicPartition partition, ActiveProducer producer) {}

  /** Those that nobody has written to for longer than the given time. */
  List<Hanging> olderThan(long ageMs, List<TopicPartition> partitions) {
    long latestMs = System.currentTimeMillis() - ageMs;
    List<Hanging> hanging = new ArrayList<>();
    for (var batch : partitions.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      DescribeProducersAction.describe(cluster, brokerId, batch)
          .forEach(
              (partition, found) ->
                  found.orThrow().stream()
                      .filter(ActiveProducer::hasOpenTransaction)
                      .filter(producer -> producer.lastTimestampMs() < latestMs)
                      .filter(producer -> !isCoordinated(partition, producer))
                      .forEach(producer -> hanging.add(new Hanging(partition, producer))));
    }
    return hanging;
  }

  private boolean isCoordinated(TopicPartition partition, ActiveProducer producer) {
    TransactionAdmin transactions = new TransactionAdmin(cluster);
    ListTransactionsRequest ofProducer =
        new ListTransactionsRequest().producerIdFilters(List.of(producer.producerId()));
    return transactions.list(ofProducer).values().stream()
        .flatMap(List::stream)
        .map(ListedTransaction::transactionalId)
        .anyMatch(
            id ->
                transactions
                    .describe(id)
                    .filter(view -> view.partitions().contains(partition))
                    .isPresent());
  }
}
