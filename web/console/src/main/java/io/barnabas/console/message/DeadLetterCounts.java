package io.barnabas.console.message;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.schema.limit.LruCache;
import java.util.concurrent.TimeUnit;

/**
 * Counts a share group's dead letters in a range of offsets. A count goes on where the last one
 * ended, so a page that refreshes reads each dead letter once. Thread-safe.
 */
public final class DeadLetterCounts {
  private static final int MAX_RANGES = 10_000;
  private static final long MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private final LruCache<Range, Counted> counted = new LruCache<>(MAX_RANGES, _ -> 1);

  /**
   * A number of dead letters.
   *
   * @param isComplete false if some offsets were not read yet
   */
  public record Count(long letters, boolean isComplete) {
    Count plus(Count other) {
      return new Count(letters + other.letters, isComplete && other.isComplete);
    }
  }

  private record Range(Uuid topic, TopicPartition partition, String group, long from) {}

  private record Counted(long letters, long end) {}

  /** Reads at least one record, and stops half a second after {@code startNs}. */
  Count of(
      Cluster cluster,
      Uuid topic,
      TopicPartition partition,
      String group,
      long from,
      long end,
      long startNs) {
    Range range = new Range(topic, partition, group, from);
    Counted known = counted.get(range);
    if (known == null || known.end() > end) {
      known = new Counted(0, from);
    }
    long[] letters = {known.letters()};
    long[] reached = {end};
    if (known.end() < end) {
      new PartitionReader(cluster, Isolation.READ_UNCOMMITTED)
          .read(
              partition,
              known.end(),
              end,
              (letter, status) -> {
                if (status != TransactionStatus.ABORTED
                    && DeadLetter.header(letter, "group").equals(group)) {
                  letters[0]++;
                }
                boolean hasTime = System.nanoTime() - startNs < MAX_NS;
                reached[0] = hasTime ? end : letter.offset() + 1;
                return hasTime;
              },
              _ -> true);
      counted.put(range, new Counted(letters[0], reached[0]));
    }
    return new Count(letters[0], reached[0] == end);
  }
}
