package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A timestamp lookup returns the right offset or an error, however a segment is corrupted. */
class CorruptTimeIndexTest {
  private static final int RECORDS = 25;
  private static final int BATCH_BYTES = LogFixture.batch("a").remaining();
  private static final SegmentPaths FIRST = new SegmentPaths(LogFixture.IDENTITY.folder(), 0);

  private final LogFixture fixture = new LogFixture(1);
  private PartitionLog log;

  @BeforeEach
  void writeSegmentsOfTenBatches() {
    log = fixture.open(LogFixture.segmentsOf(10 * BATCH_BYTES), StartPoint.UNKNOWN);
    for (int offset = 0; offset < RECORDS; offset++) {
      fixture.append(log, LogFixture.batchAt(timeOf(offset), "a"));
    }
    log = fixture.restart(log);
    log.advanceHighWatermark(RECORDS);
  }

  private static long timeOf(int offset) {
    return 1_000 + 10L * offset;
  }

  private long offsetAt(long timestampMs) {
    return fixture.await(log.offsetForTimestamp(timestampMs)).orElseThrow().offset();
  }

  private void assertAllAreFound(String damage) {
    for (int offset = 0; offset < RECORDS; offset++) {
      assertThat(offsetAt(timeOf(offset))).as(damage).isEqualTo(offset);
    }
    assertThat(fixture.await(log.offsetOfMaxTimestamp()).orElseThrow().offset())
        .as(damage)
        .isEqualTo(RECORDS - 1);
  }

  @Test
  void noBitOfATimeIndexChangesAnAnswer() throws IOException {
    Path index = FIRST.timeIndex();
    for (long bit = 0; bit < 8L * fixture.volume.content(index).length; bit++) {
      fixture.volume.flipBit(index, bit);
      assertAllAreFound("bit " + bit);
      fixture.volume.flipBit(index, bit);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noBitOfTheActiveTimeIndexOutlastsAStart(boolean isCrash) throws IOException {
    Path index = new SegmentPaths(LogFixture.IDENTITY.folder(), 20).timeIndex();
    int bits = 8 * fixture.volume.content(index).length;
    assertThat(bits).isPositive();
    for (long bit = 0; bit < Math.min(bits, 8L * fixture.volume.content(index).length); bit++) {
      fixture.volume.flipBit(index, bit);
      log = isCrash ? fixture.crash(log) : fixture.restart(log);
      log.advanceHighWatermark(RECORDS);
      assertAllAreFound("bit " + bit);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 12, 30})
  void aShortenedTimeIndexHidesNoRecord(int sizeBytes) throws IOException {
    try (VolumeFile index = fixture.volume.open(FIRST.timeIndex(), OpenMode.WRITE)) {
      index.truncate(sizeBytes);
    }
    assertAllAreFound("shortened");
  }

  @Test
  void aRaisedTimestampDoesNotStopRetention() throws IOException {
    fixture.volume.flipBit(
        FIRST.timeIndex(), 8L * (fixture.volume.content(FIRST.timeIndex()).length - 12) + 6);
    fixture.world.runFor(TimeUnit.MILLISECONDS.toNanos(log.config().retention().ms() * 2));

    fixture.await(log.deleteOldSegments());

    assertThat(log.logStartOffset()).isEqualTo(RECORDS);
  }

  /** Corrupts the length, the magic byte or the maximum timestamp. */
  @ParameterizedTest
  @ValueSource(ints = {8, 16, 41})
  void aCorruptBatchIsNotPassedOver(int position) throws IOException {
    fixture.volume.flipBit(FIRST.log(), 8L * (5 * BATCH_BYTES + position) + 2);
    assertThatThrownBy(() -> offsetAt(timeOf(5))).isInstanceOf(LogException.Damaged.class);
  }
}
