package io.barnabas.log.retention;

import static io.barnabas.log.LogFixture.produced;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Stages;
import io.barnabas.log.LogFixture;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.StartPoint;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests recovery from a crash after records were deleted. Each segment has its own producer. */
class TrimmedLogCrashTest {
  private static final Path SNAPSHOT =
      new SegmentPaths(LogFixture.IDENTITY.folder(), 2).producerSnapshot();

  private LogFixture fixture = new LogFixture(1, true);

  private PartitionLog filled() {
    PartitionLog log = fixture.open(LogFixture.segmentsOf(100), StartPoint.UNKNOWN);
    for (int producer = 0; producer < 3; producer++) {
      fixture.append(log, produced(producer, 0, 0, "v"));
    }
    return log;
  }

  private PartitionLog crash(PartitionLog log) {
    fixture.process.crash();
    fixture.process = fixture.world.start(fixture.volume, 1);
    return fixture.open(log.config(), StartPoint.UNKNOWN);
  }

  @Test
  void recordsThatOutliveAnInterruptedDeletionKeepTheirLeaderEpoch() {
    for (int seed = 0; seed < 40; seed++) {
      fixture = new LogFixture(seed, true);
      PartitionLog log = filled();
      fixture.await(log.flush());
      long operations = fixture.volume.operations() + seed % 20;
      Stages.watch(log.deleteRecordsBefore(2));
      fixture.world.runUntil(() -> fixture.volume.operations() > operations, 1_000_000_000);
      log = crash(log);
      assertThat(log.leaderEpochs().epochAt(log.logStartOffset())).isPresent();
    }
  }

  @Test
  void producersOutliveAllTheirRecords() {
    for (int seed = 0; seed < 20; seed++) {
      fixture = new LogFixture(seed, true);
      PartitionLog log = filled();
      fixture.await(new LocalTier(log).deleteSegmentsBelow(3, "a test"));
      assertThat(fixture.append(crash(log), produced(2, 0, 0, "v")).duplicate()).isTrue();
    }
  }

  @Test
  void snapshotsBelowTheRecoveryPointAreDurable() throws IOException {
    fixture.await(filled().flush());
    assertThat(fixture.volume.isSynced(SNAPSHOT)).isTrue();
  }

  @Test
  void aTornSnapshotIsWrittenAgainWhileItsRecordsAreThere() throws IOException {
    PartitionLog log = filled();
    fixture.await(log.flush());
    fixture.volume.shorten(SNAPSHOT, 3);
    log = crash(log);
    log.advanceHighWatermark(3);
    fixture.await(log.deleteRecordsBefore(2));
    assertThat(fixture.append(crash(log), produced(0, 0, 0, "v")).duplicate()).isTrue();
  }
}
