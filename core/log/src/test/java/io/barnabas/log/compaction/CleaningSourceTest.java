package io.barnabas.log.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.ColdSegment;
import io.barnabas.log.integrity.SegmentCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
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
    CleaningSource source = new CleaningSource(List.of(check), 0);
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
}
