package io.barnabas.client.consume;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Keeps how far the user has read, and how much of that is committed. For one thread. */
final class Progress {
  private final Map<TopicPartition, CommittedOffset> positions = new TreeMap<>();
  private final Map<TopicPartition, CommittedOffset> committed = new HashMap<>();
  private Map<TopicPartition, CommittedOffset> underWay = Map.of();
  private @Nullable CompletableFuture<Void> attempt;
  private @Nullable PolledRecords<?, ?> lastPoll;

  /** The partitions whose position the user has set since the last poll. */
  private final Set<TopicPartition> sought = new HashSet<>();

  /** Returns the list to hand to the user. */
  <K, V> List<ConsumerRecord<K, V>> polled(List<ConsumerRecord<K, V>> records) {
    PolledRecords<K, V> watched = new PolledRecords<>(records);
    lastPoll = watched;
    sought.clear();
    return watched;
  }

  /** Counts all records of the last poll as done. */
  void finishPoll() {
    lastPoll = null;
  }

  /** The offset that comes next, null if it is not known yet. */
  @Nullable CommittedOffset position(TopicPartition partition) {
    return positions.get(partition);
  }

  void reached(TopicPartition partition, CommittedOffset next) {
    positions.put(partition, next);
  }

  void forget(Collection<TopicPartition> partitions) {
    positions.keySet().removeAll(partitions);
    sought.addAll(partitions);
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

  /** What has to be committed. A partition stops at its first record that is not done. */
  Map<TopicPartition, CommittedOffset> uncommitted() {
    Map<TopicPartition, CommittedOffset> news = new TreeMap<>(positions);
    if (lastPoll != null) {
      lastPoll.unfinished().forEach(record -> stopAt(record, news));
    }
    news.entrySet().removeIf(entry -> entry.getValue().equals(committed.get(entry.getKey())));
    return news;
  }

  /** A seek or an explicit commit past the record stands. */
  private void stopAt(ConsumerRecord<?, ?> record, Map<TopicPartition, CommittedOffset> offsets) {
    TopicPartition partition = record.partition();
    CommittedOffset next = offsets.get(partition);
    CommittedOffset done = underWay.getOrDefault(partition, committed.get(partition));
    if (next != null
        && next.offset() > record.offset()
        && !sought.contains(partition)
        && (done == null || done.offset() <= record.offset())) {
      offsets.put(partition, new CommittedOffset(record.offset(), record.leaderEpoch(), ""));
    }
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
