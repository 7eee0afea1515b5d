package io.barnabas.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.topics.ScheduleStatus.Entry;
import io.barnabas.protocol.schedule.PendingRange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PendingRecordsTest {
  private static final long NONE = PendingRecords.NO_TRANSACTION;
  private final PendingRecords pending = new PendingRecords();

  private static IdTable.Id id(Object text) {
    return IdTable.Id.of(UTF_8.encode(text.toString()));
  }

  private List<Long> due() {
    return pending.index.due(1_000, 100).stream().map(Entry::offset).toList();
  }

  @Test
  void manyRecordsAgreeWithAPlainModelAndGiveTheirMemoryBack() {
    Random random = new Random(1);
    Map<Integer, Entry> model = new HashMap<>();
    for (long offset = 0; offset < 200_000; offset++) {
      int id = random.nextInt(50_000);
      if (random.nextInt(3) == 0) {
        pending.cancel(NONE, offset, id(id));
        model.remove(id);
      } else {
        model.put(id, new Entry(random.nextInt(300_000), offset));
        pending.schedule(NONE, offset, model.get(id).dueMs(), true, id(id));
      }
    }
    assertThat(pending.index.first(7_000, 20).stream().sorted(Entry.ORDER))
        .isEqualTo(
            model.values().stream()
                .filter(it -> it.dueMs() >= 7_000)
                .sorted(Entry.ORDER)
                .limit(20)
                .toList());
    assertThat(pending.index.lowestOffset())
        .isEqualTo(model.values().stream().mapToLong(Entry::offset).min().orElseThrow());
    Set<Entry> left = new HashSet<>(model.values());
    long latestMs = 0;
    while (pending.count() > 0) {
      for (Entry it : pending.index.due(300_000, 700)) {
        assertThat(left.remove(it)).isTrue();
        assertThat(it.dueMs()).isGreaterThan(latestMs - 1_000);
        latestMs = Math.max(latestMs, it.dueMs());
        pending.remove(it.offset());
      }
    }
    assertThat(left).isEmpty();
    assertThat(pending.heapBytes()).isZero();
  }

  @Test
  void anOpenCancellationHoldsItsRecordUntilItIsAborted() {
    pending.schedule(NONE, 0, 5, true, id("a"));
    pending.cancel(7, 1, id("a"));
    assertThat(due()).isEmpty();
    pending.onMarker(7, false);
    assertThat(due()).containsExactly(0L);
  }

  @ParameterizedTest
  @ValueSource(longs = {7, 8})
  void theHigherOffsetWinsWhicheverTransactionCommitsFirst(long first) {
    pending.schedule(7, 0, 5, true, id("a"));
    pending.schedule(8, 1, 5, true, id("a"));
    pending.onMarker(first, true);
    assertThat(due()).doesNotContain(0L);
    pending.onMarker(15 - first, true);
    assertThat(due()).containsExactly(1L);
    assertThat(pending.count()).isOne();
  }

  @Test
  void heldRecordsTakeNoFurtherMemoryAndAreStillListed() {
    for (long offset = 0; offset < 5_000; offset++) {
      pending.schedule(NONE, offset, 5, true, null);
    }
    long bytes = pending.heapBytes();
    for (long offset = 0; offset < 4_999; offset++) {
      pending.index.hold(offset, offset == 7 ? DueIndex.Hold.OUTAGE : DueIndex.Hold.REFUSED, true);
    }
    pending.remove(8);
    pending.end(1, 9);
    assertThat(pending.heapBytes()).isLessThan(bytes + 200);
    assertThat(due()).containsExactly(4_999L);
    assertThat(pending.index.countDue(5)).isEqualTo(4_998);
    assertThat(pending.index.first(0, 1)).containsExactly(new Entry(5, 0));
    assertThat(pending.index.refusedAfter(5, 2)).map(Entry::offset).containsExactly(6L, 10L);
    pending.index.releaseAll(DueIndex.Hold.OUTAGE);
    assertThat(due()).containsExactly(7L, 4_999L);
  }

  @Test
  void anAbortedCancellationDoesNotReleaseTheFollowUpOfAnOpenTransaction() {
    pending.schedule(7, 0, 5, true, null);
    pending.inherit(7, 0, id("a"));
    pending.cancel(8, 1, id("a"));
    pending.onMarker(8, false);
    assertThat(due()).isEmpty();
    pending.onMarker(7, true);
    assertThat(due()).containsExactly(0L);
    pending.cancel(NONE, 4, id("a"));
    assertThat(pending.heapBytes()).isZero();
  }

  @Test
  void aSummaryInManyPartsLeavesExactlyWhatItLists() {
    long[] listed = new Random(1).longs(3_000, 0, 5_000).distinct().sorted().toArray();
    LongStream.rangeClosed(0, 5_000).forEach(it -> pending.schedule(NONE, it, 5, true, null));
    for (long end = 0; end < 5_000; ) {
      long start = end;
      PendingRange range =
          PendingRange.read(
              PendingRange.of(
                      start,
                      5_000,
                      5_000,
                      Arrays.stream(listed).filter(it -> it >= start).toArray(),
                      50)
                  .toBytes());
      pending.retain(range);
      end = range.end();
    }
    assertThat(pending.index.offsetsIn(0, 5_000, 9_999)).isEqualTo(listed);
    assertThat(pending.index.contains(5_000)).isTrue();
  }
}
