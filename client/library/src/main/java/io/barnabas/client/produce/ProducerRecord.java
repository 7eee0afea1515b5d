package io.barnabas.client.produce;

import io.barnabas.record.RecordHeader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record to send.
 *
 * <pre>{@code
 * producer.send(new ProducerRecord<>("orders", order.customer(), order));
 * }</pre>
 *
 * @param partition null to let the producer choose: records with equal keys go to the same one
 * @param timestampMs milliseconds since the epoch, null for now
 * @param key null for none
 * @param value null for a tombstone, which deletes the key from a compacted topic
 */
public record ProducerRecord<K, V>(
    String topic,
    @Nullable Integer partition,
    @Nullable Long timestampMs,
    @Nullable K key,
    @Nullable V value,
    List<RecordHeader> headers) {

  /** A record with a key, which decides the partition. */
  public ProducerRecord(String topic, @Nullable K key, @Nullable V value) {
    this(topic, null, null, key, value, List.of());
  }

  /** A record without a key. */
  public ProducerRecord(String topic, @Nullable V value) {
    this(topic, null, value);
  }
}
