package io.barnabas.log.integrity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Volume;
import io.barnabas.environment.Volume.OpenMode;
import io.barnabas.environment.VolumeFile;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.ColdSegment;
import io.barnabas.log.Corruption;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.log.segment.DamagedSegmentException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogScrubTest {
  private static final int STEP_BYTES = 1 << 20;

  @TempDir Path folder;

  /** Returns the number of bytes that the scrub read with direct I/O. */
  private static long scrub(SegmentCheck check) throws IOException {
    Volume volume = new NioVolume(100, 4 << 20);
    SegmentCheck.Result at = new SegmentCheck.Result(0, 0, null);
    long coldBytes = 0;
    while (at.position() < check.fileBytes()) {
      LogScrub.Step step =
          LogScrub.verify(
              volume, check, at.position(), at.position() + STEP_BYTES, at.nextOffset());
      at = step.result();
      coldBytes += step.coldBytes();
    }
    assertThat(at.nextOffset()).isEqualTo(check.endOffset());
    return coldBytes;
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 100_000, 600_000, 1_040_000})
  void coldDataStaysOutOfThePageCache(int valueBytes) throws IOException {
    SegmentCheck check = ColdSegment.in(folder, valueBytes, -1);

    assertThat(scrub(check)).isGreaterThan(check.fileBytes() - STEP_BYTES);
    assertThat(ColdSegment.cachedBytes(check)).isLessThan(ColdSegment.BYTES / 8);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 600_000, 3_000_000})
  void corruptionInColdDataIsFound(int valueBytes) throws IOException {
    SegmentCheck check = ColdSegment.in(folder, valueBytes, 5_500_123);

    assertThatThrownBy(() -> scrub(check)).isInstanceOf(DamagedSegmentException.class);
  }

  /** With the larger value size, the file ends in the middle of a batch. */
  @ParameterizedTest
  @ValueSource(ints = {100, 100_000})
  void aCorruptLengthIsFoundWhileTheEndIsInMemory(int valueBytes) throws IOException {
    List<Corruption> reported = new ArrayList<>();
    LogListener listener =
        new LogListener() {
          @Override
          public void onCorruption(PartitionLog corrupt, Corruption found) {
            reported.add(found);
          }
        };
    LogFixture fixture = new LogFixture(1, true, new JournalTerms(4 << 20, 4), 256 << 10);
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN, listener);
    fixture.append(log, LogFixture.batch("first"));
    fixture.await(log.flush());
    fixture.append(log, LogFixture.batch("x".repeat(valueBytes)));
    fixture.volume.flipBit(log.segments().active().paths().log(), 8 * 9 + 4);

    fixture.startScrubber(log, 1 << 20, 60_000);
    fixture.world.runFor(5_000_000_000L);

    assertThat(reported).hasSize(1);
  }

  @Test
  void aColdFileThatWasShortenedIsFound() throws IOException {
    SegmentCheck check = ColdSegment.in(folder, 1_000, -1);
    try (VolumeFile file = new NioVolume().open(check.paths().log(), OpenMode.WRITE)) {
      file.truncate(5_500_123);
    }

    assertThatThrownBy(() -> scrub(check)).isInstanceOf(DamagedSegmentException.class);
  }
}
