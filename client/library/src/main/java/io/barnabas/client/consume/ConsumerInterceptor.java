package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import java.util.List;
import java.util.Map;

/**
 * Sees records before {@code poll} gives them, and offsets when they are committed.
 *
 * <pre>{@code
 * consumer.intercepted(records -> records.stream().filter(one -> one.value() != null).toList());
 * }</pre>
 */
@FunctionalInterface
public interface ConsumerInterceptor<K, V> {
  /**
   * The records to give in the place of these. What is left out counts as read. On the thread that
   * polls.
   */
  List<ConsumerRecord<K, V>> onConsume(List<ConsumerRecord<K, V>> records);

  /** These offsets are durable. On the client's own thread, so it must not wait. */
  default void onCommit(Map<TopicPartition, CommittedOffset> offsets) {}
}
