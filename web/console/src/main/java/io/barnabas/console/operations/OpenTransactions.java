package io.barnabas.console.operations;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.ListedTransaction;
import io.barnabas.client.admin.TransactionAdmin;
import io.barnabas.client.admin.TransactionView;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.web.Paging;
import io.barnabas.observability.status.Permit;
import io.barnabas.protocol.message.ListTransactionsRequest;
import java.util.Comparator;
import java.util.List;

/**
 * The open transactions, oldest first.
 *
 * @param undescribed how many transactions were omitted; each needs a request, so at most {@link
 *     #MAX_ROWS} are described
 */
record OpenTransactions(List<Transaction> rows, int undescribed) {
  private static final int MAX_ROWS = 500;
  private static final List<String> OPEN =
      List.of("Ongoing", "PrepareCommit", "PrepareAbort", "PrepareEpochFence");

  /**
   * An open transaction.
   *
   * @param producerId a string, because JavaScript would round a large number
   */
  record Transaction(
      String transactionalId,
      String state,
      String producerId,
      int coordinator,
      long startMs,
      int timeoutMs,
      List<String> partitions) {}

  static OpenTransactions of(Cluster cluster, Permit permit, Paging paging) {
    cluster.refresh();
    TransactionAdmin admin = new TransactionAdmin(cluster);
    List<String> ids =
        admin.list(new ListTransactionsRequest().stateFilters(OPEN)).values().stream()
            .flatMap(List::stream)
            .map(ListedTransaction::transactionalId)
            .filter(id -> permit.allows(Operation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, id))
            .filter(it -> !paging.isWanted() || paging.matches(it))
            .distinct()
            .toList();
    return new OpenTransactions(
        ids.stream()
            .limit(MAX_ROWS)
            .flatMap(
                id ->
                    admin
                        .describe(id)
                        .filter(it -> OPEN.contains(it.state()))
                        .map(it -> rowOf(id, it, permit))
                        .stream())
            .sorted(Comparator.comparingLong(Transaction::startMs))
            .toList(),
        Math.max(0, ids.size() - MAX_ROWS));
  }

  record Page(@JsonUnwrapped Paging.Page<Transaction> transactions, int undescribed) {}

  Page page(Paging paging) {
    return new Page(paging.page(rows.stream()), undescribed);
  }

  private static Transaction rowOf(String id, TransactionView view, Permit permit) {
    return new Transaction(
        id,
        view.state(),
        Long.toString(view.producerId()),
        view.coordinatorId(),
        view.startTimeMs(),
        view.timeoutMs(),
        view.partitions().stream()
            .filter(it -> permit.allows(Operation.DESCRIBE, ResourceType.TOPIC, it.topic()))
            .map(TopicPartition::toString)
            .toList());
  }
}
