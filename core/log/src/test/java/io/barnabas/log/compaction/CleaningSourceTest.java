package io.barnabas.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.ColdSegment;
import io.barnabas.log.integrity.SegmentCheck;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CleaningSourceTest {
  private static final int SLICE_BYTES = 2 << 20;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1_000, 600_000})
  void aColdSegmentIsReadWholeAndNeverFarAhead(int valueBytes) throws IOException {
    SegmentCheck check = ColdSegment.in(folder, valueBytes, -1);
    CleaningSource source = new CleaningSource(List.of(check), 0, _ -> null);
    Volume volume = new NioVolume();
    List<Long> offsets = new ArrayList<>();

    long readBytes = 0;
    while (!source.isAtEnd()) {
      readBytes += source.read(volume, SLICE_BYTES, batch -> offsets.add(batch.baseOffset()));
      assertThat(ColdSegment.cachedBytes(check))
          .isLessThanOrEqualTo(readBytes + valueBytes + (320 << 10));
    }

    assertThat(offsets).isEqualTo(LongStream.range(0, check.endOffset()).boxed().toList());
  }

  @Test
  void aLargeBatchWaitsForTheHeapAndIsReadOnce() throws IOException {
    SegmentCheck check = ColdSegment.in(folder, 3 << 20, -1);
    Semaphore room = new Semaphore(0);
    CleaningSource source =
        new CleaningSource(
            List.of(check),
            0,
            bytes -> room.tryAcquire() ? LentFrame.owned(ByteBuffer.allocate(bytes)) : null);
    Volume volume = new NioVolume();
    List<Long> offsets = new ArrayList<>();
    CleaningSource.Taker taker = batch -> batch.isCrcValid() && offsets.add(batch.baseOffset());

    while (!source.isAtEnd()) {
      assertThat(source.read(volume, Integer.MAX_VALUE, taker)).isEqualTo(CleaningStep.NO_ROOM);
      room.release();
      assertThat(source.read(volume, Integer.MAX_VALUE, taker)).isPositive();
    }

    assertThat(offsets)
        .hasSizeGreaterThan(1)
        .isEqualTo(LongStream.range(0, check.endOffset()).boxed().toList());
  }
}
