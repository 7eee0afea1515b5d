package io.barnabas.log.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.compaction.CleanerLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class CleanerPoolTest {
  private static final long SECOND_NS = 1_000_000_000L;

  private final LogFixture fixture = new LogFixture(1);
  private final PartitionLog log =
      fixture.open(
          LogFixture.segmentsOf(11_000).withRetention(new LogConfig.Retention(-1, -1, true)),
          StartPoint.UNKNOWN);

  private static CleanerLimits limits(double bytesPerSecond) {
    return new CleanerLimits(1 << 20, 0.9, 1000, bytesPerSecond, 100, _ -> 0);
  }

  /** Compacting this log reads ten 1 KB batches twice, and writes one batch. */
  private CleanerPool start(double bytesPerSecond, int threads) {
    for (int i = 0; i < 11; i++) {
      fixture.append(
          log, LogFixture.builder().add(1, UTF_8.encode("k"), ByteBuffer.allocate(1000)).build());
    }
    fixture.await(log.flush());
    CleanerPool pool = new CleanerPool(fixture.shard(), limits(bytesPerSecond), threads);
    new CleanerSchedule(fixture.shard(), fixture.shard().disk().lane(77), pool, () -> List.of(log))
        .start();
    return pool;
  }

  private boolean isCleanedAfter(int virtualSeconds) {
    fixture.world.runFor(virtualSeconds * SECOND_NS);
    return log.cleanedOffset() > 0;
  }

  @Test
  void aSingleCleaningGetsTheWholeThroughputAndNoMore() {
    start(1000, 4);
    assertThat(isCleanedAfter(20)).isFalse();
    assertThat(isCleanedAfter(5)).isTrue();
  }

  @Test
  void aNewThrottleAppliesToTheCleaningUnderWay() {
    CleanerPool pool = start(1, 1);
    assertThat(isCleanedAfter(5)).isFalse();
    pool.configure(limits(Double.MAX_VALUE), 1);
    assertThat(isCleanedAfter(2)).isTrue();
  }

  @Test
  void aThrottledCleaningDoesNotHoldUpTheClose() {
    start(1, 1);
    assertThat(isCleanedAfter(5)).isFalse();
    assertThat(fixture.world.runUntil(log.close().toCompletableFuture()::isDone, 2 * SECOND_NS))
        .isTrue();
  }

  @Test
  void aCleaningWaitsForAFreeThread() {
    CleanerPool pool = start(1e9, 1);
    pool.acquire(fixture.shard(), () -> {});
    assertThat(isCleanedAfter(5)).isFalse();
    pool.configure(limits(1e9), 2);
    assertThat(isCleanedAfter(2)).isTrue();
  }

  @Test
  void aCorruptBaseOffsetIsNotCompactedAway() throws IOException {
    start(1e9, 1);
    try (VolumeFile file =
        fixture.volume.open(new SegmentPaths(log.identity().folder(), 0).log(), OpenMode.WRITE)) {
      file.write(0, ByteBuffer.allocate(Long.BYTES).putLong(0, 4));
    }
    assertThat(isCleanedAfter(5)).isFalse();
  }
}
