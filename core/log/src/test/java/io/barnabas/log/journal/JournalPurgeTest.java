package io.barnabas.log.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Lane;
import io.barnabas.environment.Volume;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogFixture;
import io.barnabas.log.StartPoint;
import io.barnabas.log.compaction.CleanerLimits;
import io.barnabas.log.partition.PartitionLog;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournalPurgeTest {
  private static final long MINUTE_NS = 60_000_000_000L;
  private static final String SECRET = "card 4111";
  private static final LogConfig COMPACTED =
      LogFixture.segmentsOf(300)
          .withRetention(new LogConfig.Retention(-1, -1, true))
          .withCompaction(new LogConfig.Compaction.ByKey(5_000, 0, Long.MAX_VALUE, 0.1));

  private final LogFixture fixture = new LogFixture(3, true);
  private PartitionLog log = fixture.open(COMPACTED, StartPoint.UNKNOWN);

  private void put(String key, String value) {
    var builder = LogFixture.builder();
    builder.add(fixture.shard().clock().wallMs(), UTF_8.encode(key), UTF_8.encode(value));
    fixture.append(log, builder.build());
  }

  private void pad(int records) {
    IntStream.range(0, records).forEach(i -> put("pad" + i, "x".repeat(150)));
    fixture.await(log.flush());
  }

  private String journal() throws IOException {
    StringBuilder all = new StringBuilder();
    for (Volume.Entry file : fixture.volume.list(LogFixture.DATA, Journal.FILE_SUFFIX)) {
      all.append(ISO_8859_1.decode(fixture.volume.readFully(LogFixture.DATA.resolve(file.name()))));
    }
    return all.toString();
  }

  private void compact() {
    Lane lane = fixture.shard().disk().lane(77);
    var plan = fixture.await(log.planCleaning(lane)).orElseThrow();
    fixture.await(log.clean(plan, lane, () -> CleanerLimits.DEFAULT));
  }

  private void assertGoneWithinMinutes() throws IOException {
    assertThat(journal()).contains(SECRET);
    fixture.world.runFor(3 * MINUTE_NS);
    assertThat(journal()).doesNotContain(SECRET);
  }

  /** After 20 records, the secret is in a file that waits for reuse. */
  @ParameterizedTest
  @ValueSource(ints = {2, 20})
  void aDeletedLogLeavesNoRecord(int later) throws IOException {
    put("ann", SECRET);
    pad(later);
    fixture.await(log.delete());
    assertGoneWithinMinutes();
  }

  @Test
  void aCompactedRecordGoesAndAcknowledgedOnesSurviveACrash() throws IOException {
    put("ann", SECRET);
    put("ann", "erased");
    pad(2);
    compact();
    put("bob", "only in the journal");
    assertGoneWithinMinutes();
    put("cy", "after the purge");

    log = fixture.crash(log);

    log.advanceHighWatermark(log.logEndOffset());
    assertThat(fixture.readAll(log)).contains("erased", "only in the journal", "after the purge");
  }

  @Test
  void recordsBeforeTheLogStartGoWithTheirSegment() throws IOException {
    put("ann", SECRET);
    pad(4);
    fixture.await(log.deleteRecordsBefore(log.highWatermark() - 1));
    fixture.await(log.deleteOldSegments());
    assertGoneWithinMinutes();
  }

  @Test
  void aJournalIsLeftAloneWhileNothingIsErased() throws IOException {
    put("ann", SECRET);
    pad(2);
    fixture.await(log.deleteRecordsBefore(log.highWatermark() - 1));
    fixture.await(log.deleteOldSegments());
    fixture.world.runFor(5 * MINUTE_NS);
    put("bob", "stays");

    fixture.world.runFor(60 * MINUTE_NS);

    assertThat(journal()).contains("stays");
  }
}
