package io.barnabas.coordinator.share.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;

/**
 * Merges state batches as Kafka does: where batches overlap, the higher delivery count wins, then
 * the higher state. Writes can therefore be repeated and reordered.
 */
public final class StateBatches {
  private static final Comparator<StateBatch> WINNER_FIRST =
      Comparator.comparingInt(StateBatch::deliveryCount)
          .thenComparingInt(StateBatch::state)
          .thenComparingLong(StateBatch::dueMs)
          .reversed();

  private StateBatches() {}

  /** Returns ordered batches that do not overlap, with nothing below the start offset. */
  public static List<StateBatch> merge(
      List<StateBatch> stored, List<StateBatch> written, long startOffset) {
    return sweep(
        Stream.concat(stored.stream(), written.stream())
            .filter(it -> it.lastOffset() >= Math.max(startOffset, it.firstOffset()))
            .map(it -> it.between(Math.max(startOffset, it.firstOffset()), it.lastOffset()))
            .sorted(Comparator.comparingLong(StateBatch::firstOffset))
            .toList());
  }

  private static List<StateBatch> sweep(List<StateBatch> sorted) {
    List<StateBatch> merged = new ArrayList<>();
    Queue<StateBatch> open = new PriorityQueue<>(WINNER_FIRST);
    int next = 0;
    long offset = 0;
    while (next < sorted.size() || !open.isEmpty()) {
      if (open.isEmpty()) {
        offset = sorted.get(next).firstOffset();
      }
      while (next < sorted.size() && sorted.get(next).firstOffset() <= offset) {
        open.add(sorted.get(next++));
      }
      StateBatch winner = open.element();
      long limit = next < sorted.size() ? sorted.get(next).firstOffset() - 1 : Long.MAX_VALUE;
      long last = Math.min(winner.lastOffset(), limit);
      winner.between(offset, last).appendTo(merged);
      while (!open.isEmpty() && open.element().lastOffset() <= last) {
        open.remove();
      }
      offset = last + 1;
    }
    return List.copyOf(merged);
  }
}
