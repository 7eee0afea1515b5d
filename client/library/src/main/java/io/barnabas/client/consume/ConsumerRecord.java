package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.record.RecordHeader;
import io.barnabas.record.TimestampType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record as it was read.
 *
 * <pre>{@code
 * for (ConsumerRecord<String, Order> record : consumer.poll(Duration.ofSeconds(1))) {
 *   System.out.println(record.offset() + ": " + record.value());
 * }
 * }</pre>
 *
 * @param timestampMs milliseconds since the epoch, -1 if the record has none
 * @param timestampType whose time that is
 * @param key null if the record has none
 * @param value null in a tombstone
 * @param leaderEpoch of the leader that wrote the record, -1 if unknown
 */
public record ConsumerRecord<K, V>(
    TopicPartition partition,
    long offset,
    long timestampMs,
    TimestampType timestampType,
    @Nullable K key,
    @Nullable V value,
    List<RecordHeader> headers,
    int leaderEpoch) {
  public String topic() {
    return partition.topic();
  }
}
