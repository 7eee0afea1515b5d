package io.barnabas.log;

import static io.barnabas.log.LogFixture.IDENTITY;
import static io.barnabas.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Stages;
import io.barnabas.log.journal.JournalTerms;
import io.barnabas.log.partition.LogListener;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the syncs that an append waits for, in virtual time. */
class SyncsBeforeAcknowledgementTest {
  private static final long SYNC_NS = 1_000_000_000;
  private final LogFixture fixture =
      new LogFixture(1, true, new JournalTerms(64 << 20, 2, 5_000), 4 << 20);

  private long syncsOf(PartitionLog log, int bytes, int epoch, AppendOrigin origin) {
    return syncsOf(
        log,
        LogFixture.batchAt(fixture.shard().clock().wallMs(), "x".repeat(bytes)),
        epoch,
        origin);
  }

  private long syncsOf(PartitionLog log, ByteBuffer batch, int epoch, AppendOrigin origin) {
    RecordBatch.at(batch, 0).assignOffset(origin == AppendOrigin.CLIENT ? 0 : log.logEndOffset());
    RecordBatch.at(batch, 0).assignPartitionLeaderEpoch(epoch);
    long startNs = fixture.world.nowNs();
    fixture.await(log.append(batch, epoch, origin));
    return Math.round((double) (fixture.world.nowNs() - startNs) / SYNC_NS);
  }

  @ParameterizedTest
  @CsvSource({"100, CLIENT", "100, REPLICATION", "10000, CLIENT", "10000, REPLICATION"})
  void aNewPartitionSegmentOrEpochTakesTwo(int bytes, AppendOrigin origin) {
    LogConfig config = LogFixture.segmentsOf(20 * bytes);
    PartitionLog earlier = fixture.open(config, StartPoint.UNKNOWN);
    fixture.append(earlier, batch("begins the journal"));
    fixture.await(earlier.delete());
    // The deletion has the journal replace its files, which costs syncs of its own.
    fixture.world.runFor(600 * SYNC_NS);
    PartitionLog log = fixture.open(config, StartPoint.UNKNOWN);
    fixture.world.runFor(SYNC_NS);
    fixture.volume.slowSyncsBy(SYNC_NS);
    List<Long> syncs = new ArrayList<>();
    for (int i = 0; i < 80; i++) {
      syncs.add(syncsOf(log, bytes, i / 17, origin));
    }
    assertThat(log.segmentCount()).isGreaterThan(3);
    assertThat(syncs).containsOnly(1L, 2L);
  }

  @Test
  void onlyTheFirstLateBatchWaitsForItsArrivalToBeStored() {
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
    syncsOf(log, 100, 0, AppendOrigin.CLIENT);
    fixture.volume.slowSyncsBy(SYNC_NS);

    assertThat(syncsOf(log, batch("late"), 0, AppendOrigin.CLIENT)).isEqualTo(3);
    assertThat(syncsOf(log, batch("late"), 0, AppendOrigin.CLIENT)).isEqualTo(1);
  }

  @Test
  void anAcknowledgedEpochIsInItsFile() {
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
    syncsOf(log, 100, 0, AppendOrigin.CLIENT);
    fixture.await(log.flush());
    fixture.volume.slowSyncsBy(SYNC_NS);
    assertThat(syncsOf(log, 100, 1, AppendOrigin.CLIENT)).isEqualTo(2);
    assertThat(
            ByteBuffer.wrap(
                fixture.volume.sureFiles(IDENTITY.folder()).get(LeaderEpochs.FILE_NAME)))
        .isEqualTo(log.leaderEpochs().encode());
  }

  /** Some of the other logs share a disk thread with the rolling log's flushes. */
  @Test
  void aLogThatKeepsRollingCostsAnotherOneSyncAtMost() {
    PartitionLog rolling = fixture.open(LogFixture.segmentsOf(100), StartPoint.UNKNOWN);
    List<PartitionLog> others = new ArrayList<>();
    for (int i = 1; i < 17; i++) {
      TopicPartition name = new TopicPartition("topic", i);
      var identity =
          new LogIdentity(LogFixture.DATA.resolve(name.toString()), name, IDENTITY.topicId());
      LogConfig config = rolling.config().withSegments(LogFixture.CONFIG.segments());
      others.add(
          fixture.await(
              PartitionLog.open(
                  fixture.shard(),
                  identity,
                  config,
                  StartPoint.UNKNOWN,
                  new LogListener() {},
                  fixture.journal())));
      syncsOf(others.getLast(), 1, 0, AppendOrigin.CLIENT);
      fixture.await(others.getLast().flush());
    }
    fixture.volume.slowSyncsBy(SYNC_NS);
    for (PartitionLog other : others) {
      fixture.append(rolling, batch("a"));
      assertThat(syncsOf(other, 100, 0, AppendOrigin.CLIENT)).isEqualTo(1);
      assertThat(syncsOf(other, 10_000, 0, AppendOrigin.CLIENT)).isBetween(2L, 3L);
    }
  }

  /**
   * Expects four syncs: two for leader epochs, one for renamed segments, and one for the append.
   */
  @Test
  void retentionSyncsNoFlushedSnapshotAgain() {
    PartitionLog log = fixture.open(LogFixture.segmentsOf(300), StartPoint.UNKNOWN);
    for (int i = 0; i < 13; i++) {
      fixture.append(log, LogFixture.produced(1, 0, i, "a"));
    }
    fixture.await(log.flush());
    fixture.volume.slowSyncsBy(SYNC_NS);
    Stages.watch(log.deleteRecordsBefore(4));
    assertThat(syncsOf(log, 1, 0, AppendOrigin.CLIENT)).isEqualTo(4);
  }
}
