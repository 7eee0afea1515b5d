package io.barnabas.client.admin;

/**
 * A transactional id in a list.
 *
 * <pre>{@code
 * Map<Integer, List<ListedTransaction>> byBroker =
 *     new TransactionAdmin(cluster).list(new ListTransactionsRequest());
 * }</pre>
 *
 * @param state of its newest transaction, by Kafka's name
 */
public record ListedTransaction(String transactionalId, long producerId, String state) {}
