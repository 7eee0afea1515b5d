package io.barnabas.client.handle;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.group.CommittedOffset;
import io.barnabas.client.handle.OffsetTracker.Admission;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OffsetTrackerTest {
  @ParameterizedTest
  @CsvSource({"2, 1", "10, 1", "100, 1", "3, 1000000"})
  void a_full_tracker_fits_a_commit_and_its_successor_handles_just_the_rest(
      int openOneIn, int maxGap) {
    Random random = new Random(openOneIn);
    OffsetTracker tracker = new OffsetTracker(CommittedOffset.at(0));
    List<Long> read = new ArrayList<>();
    List<Long> open = new ArrayList<>();
    for (long offset = 1L << 40;
        tracker.admit(offset) == Admission.HANDLE;
        offset += 1 + random.nextInt(maxGap)) {
      read.add(offset);
      if (random.nextInt(openOneIn) == 0) {
        open.add(offset);
      } else {
        tracker.start();
        tracker.finish(offset, true);
      }
    }
    CommittedOffset commit = tracker.committable().orElseThrow();
    assertThat(commit.metadata()).hasSizeBetween(3_000, 4_096);
    OffsetTracker next = new OffsetTracker(commit);
    assertThat(
            read.stream()
                .filter(
                    offset -> offset >= commit.offset() && next.admit(offset) == Admission.HANDLE)
                .toList())
        .isEqualTo(open);
    assertThat(next.committable()).contains(commit);
  }

  private static CommittedOffset withOpen(Long... offsets) {
    return new OpenOffsets(new TreeSet<>(List.of(offsets)), 20).encode();
  }

  @Test
  void metadata_that_is_foreign_cut_or_of_another_offset_skips_nothing() {
    String valid = withOpen(10L, 15L).metadata();
    for (CommittedOffset commit :
        List.of(
            new CommittedOffset(10, -1, "note"),
            new CommittedOffset(9, -1, valid),
            new CommittedOffset(10, -1, valid.substring(0, valid.length() - 3)))) {
      assertThat(new OffsetTracker(commit).admit(11)).isEqualTo(Admission.HANDLE);
    }
  }

  @Test
  void an_open_message_that_was_compacted_away_holds_no_commit_back() {
    OffsetTracker tracker = new OffsetTracker(withOpen(10L, 15L));
    assertThat(tracker.admit(16)).isEqualTo(Admission.DONE_BEFORE);
    assertThat(tracker.committable()).contains(CommittedOffset.at(20));
  }

  @Test
  void after_a_truncation_nothing_counts_as_done() {
    OffsetTracker tracker = new OffsetTracker(withOpen(10L));
    assertThat(LongStream.range(0, 20).mapToObj(tracker::admit)).containsOnly(Admission.HANDLE);
  }
}
