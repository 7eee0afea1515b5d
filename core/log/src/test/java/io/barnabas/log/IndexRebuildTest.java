package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexRebuildTest {
  private final LogFixture fixture = new LogFixture(1);

  private void awaitScrub() {
    fixture.world.runFor(2_000_000_000L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theScrubRebuildsADamagedIndexOfASealedSegment(boolean isTimeIndex) throws IOException {
    PartitionLog log = fixture.open(LogFixture.segmentsOf(1_000), StartPoint.UNKNOWN);
    for (int i = 0; i < 30; i++) {
      fixture.append(log, LogFixture.batchAt(1_000 + i, "a"));
    }
    fixture.await(log.flush());
    SegmentPaths first = log.segments().first().paths();
    Path index = isTimeIndex ? first.timeIndex() : first.offsetIndex();
    byte[] sound = fixture.volume.content(index);
    fixture.startScrubber(log, 1 << 30, 1_000);
    awaitScrub();
    assertThat(fixture.volume.isSynced(index)).as("a sound one is left alone").isTrue();

    for (int at = 0; at < sound.length; at++) {
      fixture.volume.flipBit(index, 8L * at + 4);
      awaitScrub();
      assertThat(fixture.volume.content(index)).as("byte %d", at).isEqualTo(sound);
      fixture.volume.shorten(index, at);
      awaitScrub();
      assertThat(fixture.volume.content(index)).as("%d bytes", at).isEqualTo(sound);
    }
    fixture.volume.lose(index);
    awaitScrub();
    assertThat(fixture.volume.content(index)).isEqualTo(sound);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 7})
  void aFetchThatIsLedAstrayRebuildsTheIndex(int byteOfEntry) throws IOException {
    PartitionLog log = fixture.open(LogFixture.segmentsOf(20_000), StartPoint.UNKNOWN);
    for (int i = 0; i < 400; i++) {
      fixture.append(log, LogFixture.batch("a"));
    }
    log = fixture.restart(log);
    log.advanceHighWatermark(400);
    Path index = log.segments().first().paths().offsetIndex();
    byte[] sound = fixture.volume.content(index);
    fixture.volume.flipBit(index, 8L * byteOfEntry + 4);
    assertThat(fixture.read(log, 3, 1).getFirst().baseOffset()).isEqualTo(3);
    fixture.world.runFor(1_000_000_000L);
    assertThat(fixture.volume.content(index)).isEqualTo(sound);

    fixture.volume.lose(index);
    assertThat(fixture.read(log, 3, 1).getFirst().baseOffset()).isEqualTo(3);
    fixture.world.runFor(1_000_000_000L);
    assertThat(fixture.volume.content(index)).isEqualTo(sound);
  }
}
