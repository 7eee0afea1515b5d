package io.barnabas.client.produce;

import io.barnabas.client.TopicPartition;

/**
 * Tells where a record has been written.
 *
 * <pre>{@code
 * long offset = barnabas.send("orders", order.customer(), order).offset();
 * }</pre>
 *
 * @param offset -1 if the broker did not tell, as with {@code acks=0}
 * @param timestampMs the record's time, in milliseconds since the epoch: the producer's, or that of
 *     the append if the topic says so
 */
public record RecordMetadata(TopicPartition partition, long offset, long timestampMs) {}
