package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class VerifiedRangesTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long MB = 1 << 20;

  private final VerifiedRanges ranges = new VerifiedRanges();
  private final File file = new File();

  private static final class File implements VerifiedRanges.Probe {
    int version;
    long evictedAt = -1;

    @Override
    public Object version() {
      return version;
    }

    @Override
    public boolean isCached(long start, long end) {
      return evictedAt < start || evictedAt >= end;
    }
  }

  private void write(long start, long end, long nowNs) {
    ranges.beginWrite(file);
    file.version++;
    ranges.endWrite(file, start, end, nowNs);
  }

  @Test
  void writtenAndVerifiedNeighboursJoinButNotAcrossAGap() {
    write(0, 100, 0);
    write(200, 300, 0);
    assertThat(ranges.covers(file, 50, 250, 0)).isFalse();

    ranges.verifying(file, 90, 0).accept(200);

    assertThat(ranges.covers(file, 50, 300, 0)).isTrue();
    assertThat(ranges.covers(file, 50, 301, 0)).isFalse();
  }

  @Test
  void aSteadyWriterDoesNotKeepOldBytesFromExpiring() {
    for (int second = 0; second < 100; second++) {
      write(second * MB, (second + 1) * MB, second * SECOND);
    }

    assertThat(ranges.covers(file, 39 * MB, 40 * MB, 100 * SECOND)).isFalse();
    assertThat(ranges.covers(file, 45 * MB, 100 * MB, 100 * SECOND)).isTrue();
  }

  @Test
  void anotherWritersChangeIsNotHiddenByOurNextWrite() {
    write(0, 100, 0);
    file.version++;
    write(100, 200, 0);

    assertThat(ranges.covers(file, 0, 100, 0)).isFalse();
    assertThat(ranges.covers(file, 100, 200, 0)).isTrue();
  }

  @Test
  void aChangeDuringAVerificationVoidsIt() {
    LongConsumer slow = ranges.verifying(file, 0, 0);
    file.version++;
    write(100, 200, 0);
    slow.accept(100);

    assertThat(ranges.covers(file, 0, 100, 0)).isFalse();
  }

  @Test
  void anEvictedPageThatAReadNearbyMayBringBackIsForgottenFirst() {
    write(10 * MB, 11 * MB, 0);
    file.evictedAt = 10 * MB + 5;

    ranges.beforeRead(file, 2 * MB, 0);
    file.evictedAt = -1;

    assertThat(ranges.covers(file, 10 * MB, 11 * MB, 0)).isFalse();
  }

  @Test
  void aFailedWriteVoidsEverything() {
    write(0, 100, 0);
    write(100, 100, 0);

    assertThat(ranges.covers(file, 0, 100, 0)).isFalse();
  }
}
