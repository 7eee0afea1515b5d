package io.barnabas.log.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TimestampedOffset;
import io.barnabas.log.partition.PartitionLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a segment that is still appended to. */
class ActiveSegmentFilesTest {
  private static final LogConfig CONFIG =
      LogFixture.CONFIG.withSegments(
          new LogConfig.Segments(1 << 20, Long.MAX_VALUE, 0, 100, 10 << 20));

  private static Map<String, Long> sizes(LogFixture fixture) throws IOException {
    Map<String, Long> sizes = new TreeMap<>();
    for (Volume.Entry entry : fixture.volume.list(LogFixture.IDENTITY.folder())) {
      sizes.put(entry.name().replace("00000000000000000000", "0"), entry.sizeBytes());
    }
    return sizes;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void allThreeExistFromTheFirstAppend(boolean journaled) throws IOException {
    LogFixture fixture = new LogFixture(1, journaled);
    PartitionLog log = fixture.open(CONFIG, StartPoint.UNKNOWN);

    fixture.append(log, LogFixture.batch("a"));

    assertThat(sizes(fixture)).containsKeys("0.log", "0.index", "0.timeindex");
  }

  /** With an entry for every batch, a gigabyte of small ones would take megabytes of memory. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void indexEntriesDoNotWaitInMemoryForTheSegmentsEnd(boolean journaled) throws IOException {
    LogFixture fixture = new LogFixture(1, journaled);
    PartitionLog log = fixture.open(CONFIG, StartPoint.UNKNOWN);
    int count = 6 * IndexRelief.MAX_ENTRIES;
    for (int i = 0; i < count; i++) {
      fixture.append(log, LogFixture.batchAt(1_000 + i, "value " + i + "x".repeat(100)));
    }

    assertThat(sizes(fixture).get("0.index")).isGreaterThan(8L * count / 3);
    assertThat(sizes(fixture).get("0.timeindex")).isGreaterThan(12L * count / 3);

    assertAllFound(fixture, log, count);
    PartitionLog restarted = fixture.restart(log);
    restarted.advanceHighWatermark(count);
    assertAllFound(fixture, restarted, count);
    PartitionLog crashed = fixture.crash(restarted);
    crashed.advanceHighWatermark(count);
    assertAllFound(fixture, crashed, count);
  }

  private static void assertAllFound(LogFixture fixture, PartitionLog log, int count) {
    List<Integer> offsets = IntStream.range(0, count).filter(i -> i % 97 == 0).boxed().toList();
    assertThat(offsets)
        .allSatisfy(
            offset -> {
              assertThat(fixture.read(log, offset, 1).getFirst().baseOffset())
                  .isEqualTo((long) offset);
              Optional<TimestampedOffset> found =
                  fixture.await(log.offsetForTimestamp(1_000 + offset));
              assertThat(found).map(TimestampedOffset::offset).contains((long) offset);
            });
  }
}
