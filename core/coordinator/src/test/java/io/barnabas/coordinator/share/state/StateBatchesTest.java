package io.barnabas.coordinator.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StateBatchesTest {
  private static final Comparator<StateBatch> RANK =
      Comparator.comparingInt(StateBatch::deliveryCount)
          .thenComparingInt(StateBatch::state)
          .thenComparingLong(StateBatch::dueMs);

  static StateBatch anyBatch(Draw draw) {
    long first = draw.index(40);
    return new StateBatch(
        first,
        first + draw.intIn(-1, 12),
        (byte) (int) draw.oneOf(0, 2, 3, 4),
        (short) draw.index(4),
        draw.oneOf(0L, 0L, 7L));
  }

  private static Map<Long, StateBatch> byOffset(List<StateBatch> batches, long startOffset) {
    Map<Long, StateBatch> winners = new TreeMap<>();
    for (StateBatch batch : batches) {
      for (long at = Math.max(startOffset, batch.firstOffset()); at <= batch.lastOffset(); at++) {
        winners.merge(at, batch.between(at, at), (a, b) -> RANK.compare(a, b) >= 0 ? a : b);
      }
    }
    return winners;
  }

  @Property
  void eachOffsetGetsItsHighestStateInAsFewBatchesAsPossible(Draw draw) {
    List<StateBatch> batches = draw.list(0, 12, () -> anyBatch(draw));
    long start = draw.intIn(-1, 30);
    List<StateBatch> expected = new ArrayList<>();
    byOffset(batches, start).values().forEach(it -> it.appendTo(expected));

    int cut = draw.index(batches.size() + 1);
    List<StateBatch> stored = StateBatches.merge(List.of(), batches.subList(0, cut), -1);

    assertThat(StateBatches.merge(stored, batches.subList(cut, batches.size()), start))
        .isEqualTo(expected);
  }

  @Test
  void aBatchMayEndAtTheLastPossibleOffset() {
    var all = new StateBatch(0, Long.MAX_VALUE, StateBatch.ARCHIVED, (short) 1, 0);
    assertThat(StateBatches.merge(List.of(all), List.of(all.between(5, 9)), 0))
        .containsExactly(all);
  }
}
