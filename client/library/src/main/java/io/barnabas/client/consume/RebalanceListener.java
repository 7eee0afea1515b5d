package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import java.util.Set;

/**
 * Hears which partitions a consumer gets and gives up. Called by {@code poll} and {@code close}, on
 * their thread.
 *
 * <pre>{@code
 * consumer.subscribe(Set.of("orders"), new RebalanceListener() {
 *   public void onPartitionsAssigned(Set<TopicPartition> partitions) {
 *     consumer.seek(partitions, new StartPosition.Latest());
 *   }
 * });
 * }</pre>
 */
public interface RebalanceListener {
  /** These are read from now on; the place to begin may be changed with {@code seek}. */
  default void onPartitionsAssigned(Set<TopicPartition> partitions) {}

  /**
   * These are read no more. Whoever commits by himself does it now: the next reader begins where
   * the last commit says.
   */
  default void onPartitionsRevoked(Set<TopicPartition> partitions) {}

  /** These are read no more, and others may have them already: it is too late to commit. */
  default void onPartitionsLost(Set<TopicPartition> partitions) {
    onPartitionsRevoked(partitions);
  }
}
