package io.barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.LogConfig;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.CompactedBatch;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.TransactionMarker;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MirrorLogTest extends MirrorFixture {
  @Test
  void batchesKeepOffsetAndChecksumThroughElectionsOnBothSides() {
    source.append("a", "b");
    elect();
    source.leaderEpoch++;
    elect();
    source.append("c");
    assertCopied(3);
    assertThat(stored(0).partitionLeaderEpoch()).isEqualTo(1);
    assertThat(stored(2).partitionLeaderEpoch()).isEqualTo(2);
    assertThat(stored(2).crc()).isEqualTo(RecordBatch.at(source.log.getLast(), 0).crc());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 7, Integer.MAX_VALUE, 20_000_000_000L})
  void theCopyBeginsWhereTheSourceDoesEvenWithinABatch(long baseOffset) {
    source.endOffset = baseOffset;
    source.append("a", "b");
    source.startOffset = baseOffset + 1;
    elect();
    assertCopied(baseOffset + 2);
    assertThat(replica.log().logStartOffset()).isEqualTo(baseOffset + 1);
    assertThat(replica.log().segmentCount()).isOne();
    assertThat(stored(baseOffset + 1).recordCount()).isEqualTo(2);
  }

  @Test
  void anEmptiedSourceGivesItsEndAndAnIdleOneItsStart() {
    source.startOffset = source.endOffset = 50;
    elect();
    assertCopied(50);
    hasBegun = true;
    elect();
    source.append("a");
    assertCopied(51);
    source.startOffset = 51;
    source.leaderEpoch++;
    assertCopied(51);
    assertThat(replica.log().logStartOffset()).isEqualTo(51);
  }

  @Test
  void aGapWiderThanAnIndexIsKept() {
    source.append("a");
    source.endOffset = 9_000_000_000L;
    source.append("b");
    elect();
    elect();
    assertCopied(9_000_000_001L);
    assertThat(stored(9_000_000_000L).recordCount()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x,y,z", "x,y,z,w", "x", "x,y"})
  void aDivergedSourceStopsTheCopy(String replacement) {
    source.append("a");
    source.append("b", "c", "d");
    elect();
    source.loseLastBatch();
    if (!replacement.isEmpty()) {
      source.append(replacement.split(",", -1));
    }
    assertFailed("diverged", 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aDeposedLeadersShortLogStopsItOnlyForAWhile(int maxBatches) {
    source.maxBatches = maxBatches;
    source.append("a", "b");
    elect();
    source.loseLastBatch();
    assertFailed("diverged", 2);
    source.append("a", "b");
    source.append("c");
    assertCopied(3);
  }

  @ParameterizedTest
  @CsvSource({"0,MIRRORING,0", "1,MIRRORING,0", "1,DRAINING,0", "1,MIRRORING,90000000"})
  void recordsThatWereDeletedUncopiedAreSkippedAndNamed(
      int copied, MirrorState state, long outageMs) {
    if (copied > 0) {
      source.append("a");
    }
    elect();
    hasBegun = true;
    enter(MirrorState.PAUSED);
    cluster.passMs(outageMs);
    source.append("b", "c");
    source.startOffset = source.endOffset;
    enter(state);
    assertCopied(copied + 2);
    source.append("d");

    assertCopied(copied + 3);
    assertThat(replica.log().logStartOffset()).isEqualTo(copied + 2);
    assertThat(progress().gaps()).isEqualTo(new MirrorProgress.Gaps(2, copied, copied + 2));
  }

  @Test
  void aTransactionWhoseMarkerMayBeInAGapDoesNotStayOpen() {
    for (int producer = 1; producer <= 2; producer++) {
      source.append(new RecordBatchBuilder().producer(producer, (short) 0, 0).transactional(), "a");
    }
    elect();
    enter(MirrorState.PAUSED);
    source.append("b");
    source.startOffset = source.endOffset;
    enter(MirrorState.MIRRORING);
    assertThat(progress().problem()).contains("which of 2 open transactions");

    source.append("c");
    source.startOffset = source.endOffset;
    source.append(new RecordBatchBuilder().producer(2, (short) 0, 1).transactional(), "d");

    assertCopied(5);
    assertThat(progress().openTransactions()).isOne();
    assertThat(replica.log().lastStableOffset()).isEqualTo(4);
  }

  @Test
  void aRecreatedTopicThatStartsBeyondTheCopyDeletesNothing() {
    source.append("a");
    elect();
    enter(MirrorState.PAUSED);
    source.append("x", "y");
    source.startOffset = source.endOffset;
    source.leaderEpoch = 0;
    enter(MirrorState.MIRRORING);
    cluster.passMs(12_000);

    assertThat(progress().phase()).isEqualTo(Phase.FAILED);
    assertThat(replica.log().logStartOffset()).isZero();
  }

  @Test
  void aBatchAboveTheSegmentSizeIsCopied() {
    LogConfig.Segments limits = config.segments();
    config =
        new LogConfig(
            new LogConfig.Segments(
                1_000,
                limits.ms(),
                limits.jitterMs(),
                limits.indexIntervalBytes(),
                limits.indexBytes()),
            config.messages(),
            config.retention(),
            config.compaction(),
            config.flush(),
            0,
            Long.MAX_VALUE);
    source.append("a");
    source.append("b".repeat(5_000));
    source.append("c");
    elect();

    assertCopied(3);
    assertThat(stored(1).sizeBytes()).isGreaterThan(10_000);
  }

  @Test
  void aQuotaThatWithholdsLargeResponsesSlowsTheCopyAndOneThatWithholdsAllIsAProblem() {
    source.quotaBytes = 30_000;
    for (int i = 0; i < 100; i++) {
      source.append("a".repeat(1_000));
    }
    elect();
    cluster.passMs(50_000);
    assertCopied(100);

    source.append("b".repeat(20_000));
    cluster.passMs(70_000);
    assertThat(progress().problem()).contains("nothing was copied", "quota");
    source.quotaBytes = Long.MAX_VALUE;
    cluster.passMs(10_000);
    assertCopied(101);
  }

  @Test
  void recordsThatNeverComeAreAProblem() {
    source.append("a");
    source.emptyResponses = Integer.MAX_VALUE;
    elect();
    cluster.passMs(20_000);
    assertThat(progress().problem()).isEmpty();
    cluster.passMs(20_000);
    assertThat(progress().problem()).contains("nothing was copied");
  }

  @Test
  void anotherTopicIdStopsIt() {
    source.topicId = sourceTopicId = new Uuid(5, 5);
    source.append("a");
    elect();
    source.topicId = new Uuid(6, 6);
    source.leaderEpoch = 0;
    source.append("b");
    assertFailed("recreated", 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void compactionDuringAnOutageStopsItOnlyIfTombstonesMayBeGone(boolean isLong) {
    compact();
    source.append("a", "b");
    elect();
    source.isDown = true;
    cluster.passMs(isLong ? 30_000 : 10_000);
    source.log.replaceAll(it -> CompactedBatch.emptied(RecordBatch.at(it, 0)));
    source.endOffset += 5;
    source.append("b");
    source.isDown = false;
    if (isLong) {
      assertFailed("tombstones", 2);
    } else {
      assertCopied(8);
    }
  }

  @Test
  void missedTombstonesStopItThoughTheSourceHidesItsSettings() {
    source.append("a");
    elect();
    enter(MirrorState.PAUSED);
    cluster.passMs(config.compaction().deleteRetentionMs());
    source.endOffset++;
    source.append("b");
    enter(MirrorState.MIRRORING);
    assertFailed("tombstones", 1);
  }

  @Test
  void aResponseWithOnlyTheLastBatchDoesNotHideMissedTombstones() {
    compact();
    source.maxBatches = 1;
    source.append("a");
    elect();
    enter(MirrorState.PAUSED);
    cluster.passMs(30_000);
    source.endOffset++;
    source.append("b");
    enter(MirrorState.MIRRORING);
    for (int step = 0; step < 1_200; step++) {
      cluster.passMs(10);
      assertThat(progress().phase()).isEqualTo(Phase.FAILED);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"PAUSED", "STOPPING"})
  void theReportedStartIsAppliedThoughFetchingEnds(MirrorState state) {
    source.append("a", "b");
    elect();
    source.startOffset = 1;
    cluster.passMs(25);
    assertThat(progress().logStartOffset()).isOne();
    enter(state);
    assertThat(replica.log().logStartOffset()).isOne();
  }

  @Test
  void whatCanBeRetriedIsNamed() {
    source.append("a");
    source.isDown = true;
    elect();
    cluster.passMs(5_000);
    assertThat(progress().problem()).contains("127.0.0.1:1", "Connection refused");
    source.isDown = false;
    source.clusterId = "other";
    cluster.passMs(5_000);
    assertThat(progress().problem()).contains("cluster id other");
    source.clusterId = "source";
    source.log.getFirst().put(65, (byte) 9);
    cluster.passMs(5_000);
    assertThat(progress().problem()).containsIgnoringCase("checksum");
    assertThat(progress().lagMs()).isGreaterThan(15_000);
    source.loseLastBatch();
    source.append("a");
    assertCopied(1);
  }

  @Test
  void theSourcesQuotaIsObeyed() {
    source.throttleMs = 10_000;
    elect();
    cluster.passMs(10_000);
    assertThat(source.fetches).isEqualTo(2);
  }

  @Test
  void nothingLocalTakesAnOffset() {
    source.append("a");
    elect();
    assertThatThrownBy(() -> produce(1)).hasMessageContaining("is a mirror");
    assertThatThrownBy(() -> cluster.await(replica.leader().deleteRecordsBefore(1, 100)))
        .hasMessageContaining("is a mirror");
    cluster.await(
        replica.leader().appendMarker(new TransactionMarker(1, (short) 0, false, 0, false)));
    assertCopied(1);
  }

  @Test
  void itIsNotStoppedBeforeItsFollowersHaveAll() {
    isr = List.of(1, 2);
    source.append("a");
    elect();
    enter(MirrorState.STOPPING);
    assertThat(progress().phase()).isEqualTo(Phase.FINISHING);
  }

  @Test
  void sealingAbortsWhatIsOpenAndForgetsTheSourcesProducers() {
    source.append(new RecordBatchBuilder().producer(0, (short) 0, 0), "a");
    source.append(new RecordBatchBuilder().producer(1, (short) 9, 0).transactional(), "b");
    source.append(
        new RecordBatchBuilder().producer(RecordBatch.REGISTRY_PRODUCER_ID, (short) 0, 0), "c");
    elect();
    enter(MirrorState.STOPPING);
    source.append("late");
    assertThat(progress().phase()).isEqualTo(Phase.STOPPED);
    assertThat(progress().openTransactions()).isOne();
    enter(MirrorState.SEALING);
    assertThat(progress().phase()).isEqualTo(Phase.SEALED);
    assertThat(replica.log().lastStableOffset()).isEqualTo(5);
    enter(MirrorState.PROMOTED);
    assertThat(mirrors.progress("old")).isEmpty();
    assertThat(produce(0).baseOffset()).isEqualTo(5);
    assertThat(produce(1).baseOffset()).isEqualTo(6);
    assertThat(produce(RecordBatch.REGISTRY_PRODUCER_ID).duplicate()).isTrue();
  }

  @Test
  void aConsumerWithAnUnknownEpochIsOutOfRangeAsInKafka() {
    enter(MirrorState.PROMOTED);
    produce(0);
    assertThatThrownBy(
            () ->
                cluster.await(
                    replica
                        .leader()
                        .read(ScriptedCluster.from(1, -1, 9), Reading.AS_STORED, Reader.CONSUMER)))
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class,
            it -> assertThat(it.error()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE));
  }
}
