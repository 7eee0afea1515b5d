package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Keeps how far the user has read, and how much of that is committed. For one thread. */
final class Progress {
  private final Map<TopicPartition, CommittedOffset> positions = new TreeMap<>();
  private final Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
  private Map<TopicPartition, CommittedOffset> underWay = Map.of();
  private @Nullable CompletableFuture<Void> attempt;

  /** The offset that comes next, null if it is not known yet. */
  @Nullable CommittedOffset position(TopicPartition partition) {
    return positions.get(partition);
  }

  void reached(TopicPartition partition, CommittedOffset next) {
    positions.put(partition, next);
  }

  void forget(Collection<TopicPartition> partitions) {
    positions.keySet().removeAll(partitions);
    committed.keySet().removeAll(partitions);
  }

  /** Keeps these partitions only. */
  void retain(Collection<TopicPartition> partitions) {
    positions.keySet().retainAll(partitions);
    committed.keySet().retainAll(partitions);
  }

  Map<TopicPartition, CommittedOffset> positions() {
    return new TreeMap<>(positions);
  }

  /** What has to be committed. */
  Map<TopicPartition, CommittedOffset> uncommitted() {
    Map<TopicPartition, CommittedOffset> news = new TreeMap<>(positions);
    news.entrySet().removeIf(entry -> entry.getValue().equals(committed.get(entry.getKey())));
    return news;
  }

  void committed(Map<TopicPartition, CommittedOffset> offsets) {
    underWay = Map.of();
    committed.putAll(offsets);
  }

  /** Takes note of a commit that nobody waits for; what fails is committed with the next one. */
  void committing(Map<TopicPartition, CommittedOffset> offsets, CompletableFuture<Void> result) {
    committed.keySet().removeAll(offsets.keySet());
    underWay = offsets;
    attempt = result;
  }

  /** Whether a commit is still under way that nobody waits for. */
  boolean isCommitting() {
    CompletableFuture<Void> last = attempt;
    if (last == null || !last.isDone()) {
      return last != null;
    }
    if (!last.isCompletedExceptionally()) {
      committed.putAll(underWay);
    }
    attempt = null;
    return false;
  }
}
