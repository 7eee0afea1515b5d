package io.barnabas.client.consume;

import io.barnabas.client.ClientException;
import io.barnabas.client.Deserializer;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.CommittedOffset;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Holds what was fetched for a consumer, and decodes it as the user takes it. For one thread. */
final class FetchedRecords<K, V> {
  private final ConsumerConfig config;
  private final Deserializer<? extends K> keys;
  private final Deserializer<? extends V> values;
  private final Progress progress;
  private final ArrayDeque<ChunkReader<K, V>> fetched = new ArrayDeque<>();

  /**
   * @param progress is told how far the user has come
   */
  FetchedRecords(
      ConsumerConfig config,
      Deserializer<? extends K> keys,
      Deserializer<? extends V> values,
      Progress progress) {
    this.config = config;
    this.keys = keys;
    this.values = values;
    this.progress = progress;
  }

  void add(Chunk chunk) {
    fetched.add(new ChunkReader<>(chunk, keys, values, config.readCommitted()));
  }

  boolean has(TopicPartition partition) {
    return fetched.stream().anyMatch(one -> one.chunk().partition().equals(partition));
  }

  void drop(Predicate<TopicPartition> isUnwanted) {
    fetched.removeIf(one -> isUnwanted.test(one.chunk().partition()));
  }

  /**
   * Adds the next records, and says whether that brought the user further. There may be no records
   * all the same: markers of transactions take offsets too.
   */
  boolean take(List<ConsumerRecord<K, V>> records, Set<TopicPartition> paused) {
    boolean isFurther = false;
    Iterator<ChunkReader<K, V>> readers = fetched.iterator();
    while (records.size() < config.maxPollRecords() && readers.hasNext()) {
      ChunkReader<K, V> next = readers.next();
      if (!paused.contains(next.chunk().partition())) {
        isFurther = true;
        if (!takeFrom(next, records)) {
          break; // no later chunk may overtake a record that can't be read
        }
        readers.remove();
      }
    }
    return isFurther;
  }

  /**
   * Whether nothing is left there. What goes wrong behind some records is told when those have been
   * given.
   */
  private boolean takeFrom(ChunkReader<K, V> chunk, List<ConsumerRecord<K, V>> records) {
    int epoch = chunk.chunk().lastEpoch();
    boolean isAtEnd = false;
    try {
      while (!isAtEnd && records.size() < config.maxPollRecords()) {
        ConsumerRecord<K, V> record = chunk.next();
        isAtEnd = record == null;
        if (record != null) {
          records.add(record);
          epoch = record.leaderEpoch();
        }
      }
    } catch (ClientException e) {
      if (records.isEmpty()) {
        throw e;
      }
    }
    progress.reached(chunk.chunk().partition(), new CommittedOffset(chunk.position(), epoch, ""));
    return isAtEnd;
  }
}
