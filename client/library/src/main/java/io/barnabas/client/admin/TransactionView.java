package io.barnabas.client.admin;

import io.barnabas.client.TopicPartition;
import java.util.List;

/**
 * The newest transaction of an id.
 *
 * <pre>{@code
 * Optional<TransactionView> newest = new TransactionAdmin(cluster).describe("transfer");
 * }</pre>
 *
 * @param coordinatorId the broker that coordinates it
 * @param state by Kafka's name
 * @param startTimeMs in milliseconds since the epoch, -1 before the first transaction
 * @param partitions that are open, sorted; empty when the transaction has ended
 */
public record TransactionView(
    int coordinatorId,
    long producerId,
    int producerEpoch,
    String state,
    int timeoutMs,
    long startTimeMs,
    List<TopicPartition> partitions) {}
