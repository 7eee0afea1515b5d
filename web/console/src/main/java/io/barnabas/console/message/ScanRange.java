package io.barnabas.console.message;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The part of a topic that is to be read.
 *
 * @param partitions null for all
 * @param from the first offset
 * @param to the offset behind the last one
 * @param sinceMs time of the oldest record, as far as times are in order
 */
public record ScanRange(@Nullable Set<Integer> partitions, long from, long to, long sinceMs) {
  public static final ScanRange ALL = new ScanRange(null, 0, Long.MAX_VALUE, Long.MIN_VALUE);

  public ScanRange inPartitions(Set<Integer> chosen) {
    return new ScanRange(chosen, from, to, sinceMs);
  }

  boolean has(int partition) {
    return partitions == null || partitions.contains(partition);
  }
}
