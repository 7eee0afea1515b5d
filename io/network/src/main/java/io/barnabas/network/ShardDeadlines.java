package io.barnabas.network;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntFunction;

/**
 * The deadline of each shard's next timer. They share one array, so that a scan reads few cache
 * lines.
 */
final class ShardDeadlines {
  private final List<ShardTurns> shards = new ArrayList<>();
  private final AtomicLongArray dueNs;

  ShardDeadlines(int count) {
    dueNs = new AtomicLongArray(count);
    for (int index = 0; index < count; index++) {
      dueNs.set(index, ShardTurns.NEVER);
    }
  }

  /** Adds the shard with the next index. Must be called before any worker runs. */
  ShardTurns add(IntFunction<ShardTurns> shard) {
    shards.add(shard.apply(shards.size()));
    return shards.getLast();
  }

  /** Called at the end of a shard's turn. */
  void set(int index, long timeNs) {
    if (dueNs.get(index) != timeNs) {
      dueNs.set(index, timeNs);
    }
  }

  long first() {
    long firstNs = ShardTurns.NEVER;
    for (int index = 0; index < dueNs.length(); index++) {
      firstNs = Math.min(firstNs, dueNs.get(index));
    }
    return firstNs;
  }

  /**
   * Signals each shard that is due and clears its deadline. The shard's next turn sets a new
   * deadline.
   */
  void signalDue(long nowNs) {
    for (int index = 0; index < dueNs.length(); index++) {
      long timeNs = dueNs.get(index);
      if (timeNs <= nowNs && dueNs.compareAndSet(index, timeNs, ShardTurns.NEVER)) {
        shards.get(index).signal();
      }
    }
  }
}
