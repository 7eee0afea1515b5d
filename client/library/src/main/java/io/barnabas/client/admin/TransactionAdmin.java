package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.client.metadata.Node;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.DescribeTransactionsRequest;
import io.barnabas.protocol.message.DescribeTransactionsResponse;
import io.barnabas.protocol.message.InitProducerIdRequest;
import io.barnabas.protocol.message.InitProducerIdResponse;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.ListTransactionsResponse;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tells of transactions as their coordinators know them, and ends them; throws {@link
 * ServerErrorException} if a broker refuses.
 *
 * <pre>{@code
 * new TransactionAdmin(cluster).terminate("transfer");
 * }</pre>
 */
public final class TransactionAdmin {
  /** Of a producer that will never begin a transaction. */
  private static final int SHORTEST_TIMEOUT_MS = 1;

  private final Cluster cluster;

  public TransactionAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The transactional ids that pass the request's filters, by coordinator, sorted by id. */
  public SortedMap<Integer, List<ListedTransaction>> list(ListTransactionsRequest request) {
    SortedMap<Integer, List<ListedTransaction>> found = new TreeMap<>();
    for (int broker : cluster.view().nodes().keySet()) {
      ListTransactionsResponse answer =
          new BrokerCoordinators(cluster, broker)
              .ask(request, ListTransactionsResponse.class, ListTransactionsResponse::errorCode);
      found.put(
          broker,
          answer.transactionStates().stream()
              .map(
                  one ->
                      new ListedTransaction(
                          one.transactionalId(), one.producerId(), one.transactionState()))
              .sorted(Comparator.comparing(ListedTransaction::transactionalId))
              .toList());
    }
    return found;
  }

  /** The transactional ids of those producers that have one. */
  public Map<Long, String> idsOf(Collection<Long> producerIds) {
    Map<Long, String> ids = new HashMap<>();
    if (!producerIds.isEmpty()) {
      list(new ListTransactionsRequest().producerIdFilters(List.copyOf(producerIds)))
          .values()
          .forEach(all -> all.forEach(it -> ids.put(it.producerId(), it.transactionalId())));
    }
    return ids;
  }

  /** Describes the newest transaction of an id; empty if the id is not known. */
  public Optional<TransactionView> describe(String transactionalId) {
    Coordinator coordinator = cluster.coordinator(Coordinator.Kind.TRANSACTION, transactionalId);
    Message request = new DescribeTransactionsRequest().transactionalIds(List.of(transactionalId));
    return cluster.repeat(
        () ->
            coordinator.ask(
                request, DescribeTransactionsResponse.class, TransactionAdmin::described));
  }

  private static Optional<TransactionView> described(
      Node coordinator, DescribeTransactionsResponse answer) {
    DescribeTransactionsResponse.TransactionState state = answer.transactionStates().getFirst();
    if (state.errorCode() == ErrorCode.TRANSACTIONAL_ID_NOT_FOUND.code()) {
      return Optional.empty();
    }
    ServerErrorException.check(state.errorCode(), null);
    return Optional.of(
        new TransactionView(
            coordinator.id(),
            state.producerId(),
            state.producerEpoch(),
            state.transactionState(),
            state.transactionTimeoutMs(),
            state.transactionStartTimeMs(),
            ByTopic.partitions(state.topics(), it -> it.topic(), it -> it.partitions()).stream()
                .sorted()
                .toList()));
  }

  /**
   * Aborts the open transaction of an id, if there is one, and shuts its producer out, as a new
   * producer would.
   */
  public void terminate(String transactionalId) {
    InitProducerIdRequest request =
        new InitProducerIdRequest()
            .transactionalId(transactionalId)
            .transactionTimeoutMs(SHORTEST_TIMEOUT_MS);
    Coordinator coordinator = cluster.coordinator(Coordinator.Kind.TRANSACTION, transactionalId);
    cluster.repeat(
        () ->
            coordinator.askChecked(
                request, InitProducerIdResponse.class, InitProducerIdResponse::errorCode));
  }
}
