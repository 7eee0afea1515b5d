package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * What a consumer's user is to do next.
 *
 * <p>Internal: applications have no use for it.
 */
public sealed interface Step {
  /** There are records. */
  record Records(List<Chunk> chunks) implements Step {}

  /**
   * Partitions are read no more. The group waits until that is confirmed.
   *
   * @param isLost others may have them already, so that nothing can be committed
   * @param done to be completed on the shard
   */
  record GiveUp(Set<TopicPartition> partitions, boolean isLost, CompletableFuture<Void> done)
      implements Step {}

  /** Partitions are read from now on. */
  record Take(Set<TopicPartition> partitions) implements Step {}

  /** It is known where the reading of partitions begins, or goes on after a gap. */
  record Started(Map<TopicPartition, CommittedOffset> places) implements Step {}

  /** Another thread wants the user back. */
  record Woken() implements Step {}

  /** The time is over, and nothing has happened. */
  record Nothing() implements Step {}
}
