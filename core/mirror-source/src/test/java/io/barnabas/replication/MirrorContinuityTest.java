package io.barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.mirror.MirrorProgress.Phase;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.record.legacy.DownConversion;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests divergence detection when compaction or retention has removed the batches to compare. */
class MirrorContinuityTest extends MirrorFixture {
  @BeforeEach
  void linkACompactedTopic() {
    compact();
    sinceMs = wallMs();
    source.topicId = sourceTopicId = new Uuid(5, 5);
  }

  private long wallMs() {
    return cluster.process.shards().getFirst().clock().wallMs();
  }

  /** Makes the replica a follower that receives a batch after each pause. */
  private void follow(long... pausesMs) {
    leader = 2;
    elect();
    for (long pauseMs : pausesMs) {
      cluster.passMs(pauseMs);
      source.append("a");
      ByteBuffer batch = source.log.getLast().duplicate();
      RecordBatch.at(batch, 0).assignPartitionLeaderEpoch(epoch);
      PartitionFollower follower = (PartitionFollower) replica.role();
      assertThat(follower.next(1)).isNotNull();
      cluster.await(
          follower.take(
              new PartitionData()
                  .highWatermark(source.endOffset)
                  .records(new Outbound(List.of(new Outbound.Bytes(batch))))));
    }
    leader = 1;
    isr = List.of(1);
  }

  private void appendAfterAGap() {
    source.endOffset++;
    source.append("z");
  }

  @Test
  void anElectionDuringASteadyCopyIsNoOutage() {
    isr = List.of(1, 2);
    follow(30_000, 15_000, 15_000);
    appendAfterAGap();
    elect();
    assertCopied(5);
    appendAfterAGap();
    elect();
    assertCopied(7);
    appendAfterAGap();
    elect();
    assertCopied(9);
  }

  @Test
  void anElectionDoesNotHideAnOutageWhoseBacklogIsBeingCopied() {
    isr = List.of(1, 2);
    follow(0, 30_000, 1_000);
    appendAfterAGap();
    elect();
    assertFailed("tombstones", 3);
  }

  @Test
  void anElectionDoesNotHideALongLag() {
    sinceMs -= 3_600_000;
    isr = List.of(1, 2);
    follow(0);
    appendAfterAGap();
    elect();
    assertFailed("tombstones", 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {1_000, Long.MAX_VALUE})
  void aReplicaThatWasOutOfSyncAssumesAnOutage(long timestampMs) {
    source.timestampMs = timestampMs;
    isr = List.of(2);
    follow(30_000);
    appendAfterAGap();
    elect();
    assertFailed("tombstones", 1);
  }

  @ParameterizedTest
  @ValueSource(longs = {25_000, 1_000_000_000})
  void futureTimestampsDoNotHideAnOutage(long aheadMs) {
    source.timestampMs = wallMs() + aheadMs;
    source.append("a");
    elect();
    enter(MirrorState.PAUSED);
    cluster.passMs(30_000);
    appendAfterAGap();
    elect();
    assertFailed("tombstones", 1);
  }

  @ParameterizedTest
  @CsvSource({"22,COPYING", "24,FAILED"})
  void aClockThatWasAheadHidesNoOutageFromALeaderWithoutArrivalTimes(int hours, Phase phase) {
    deleteRetentionMs = 24 * 3_600_000L;
    compact();
    long arrivedMs = wallMs() - hours * 3_600_000L;
    sinceMs = arrivedMs - 10 * 3_600_000L;
    source.timestampMs = arrivedMs + 3_000_000;
    isr = List.of(2);
    follow(0);
    appendAfterAGap();
    elect();

    assertThat(progress().phase()).isEqualTo(phase);
  }

  @Test
  void aPauseAfterAnElectionCountsOnce() {
    source.append("a");
    elect();
    epoch++;
    enter(MirrorState.PAUSED);
    cluster.passMs(10_000);
    appendAfterAGap();
    enter(MirrorState.MIRRORING);
    assertCopied(3);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void anEpochThatTheSourceLacksIsADivergenceOnlyBelowTheCopysEnd(int nextEpochStart) {
    source.append("a", "b");
    elect();
    source.log.clear();
    source.leaderEpoch++;
    source.earlierEpochEnd = nextEpochStart;
    source.append("a", "b");
    cluster.passMs(12_000);
    assertThat(progress().phase()).isEqualTo(nextEpochStart == 2 ? Phase.COPYING : Phase.FAILED);
    assertThat(progress().highWatermark()).isEqualTo(2 + nextEpochStart);
  }

  /** A compressed message of the format v1, with a record for each letter. */
  private static ByteBuffer wrapper(String letters) {
    var builder =
        new RecordBatchBuilder(CompressionType.GZIP, CompressionType.GZIP.defaultLevel())
            .baseOffset(letters.startsWith("-") ? 1 : 0);
    for (byte letter : letters.replace("-", "").getBytes(StandardCharsets.UTF_8)) {
      builder.add(1_000, ByteBuffer.wrap(new byte[] {letter}), ByteBuffer.allocate(0));
    }
    ByteBuffer message =
        new DownConversion((byte) 1, 1_000, 1_000).convert(builder.build(), 0).messages();
    assertThat(RecordBatch.at(message, 0).isCompressed()).isTrue();
    return message;
  }

  @ParameterizedTest
  @CsvSource({
    "abc,-bc,COPYING",
    "-bc,abc,COPYING",
    "ab-,abc,COPYING",
    "-b-,abc,COPYING",
    "ab-,-bc,COPYING",
    "-bc,xyz,FAILED",
    "ab-,xyz,FAILED"
  })
  void theSourcesReplicasMayHaveCompactedAnOldWrapperDifferently(
      String copied, String found, Phase phase) {
    source.log.add(wrapper(copied));
    source.endOffset = 3;
    elect();
    source.log.set(0, wrapper(found));
    source.leaderEpoch++;
    source.append("d");
    cluster.passMs(7_000);
    assertThat(progress().phase()).isEqualTo(phase);
    if (phase == Phase.COPYING) {
      assertCopied(4);
      assertThat(stored(2).lastOffset()).isEqualTo(2);
    }
  }

  @Test
  void compactionMayConvertAnOldWrapper() {
    source.log.add(wrapper("abc"));
    source.endOffset = 3;
    elect();
    source.log.clear();
    source.endOffset = 1;
    source.append("b", "c");
    source.leaderEpoch++;
    assertCopied(3);
  }

  private void failByAShortLog(int leaderEpoch) {
    long startOffset = source.startOffset;
    long endOffset = source.endOffset;
    source.startOffset = source.endOffset = 0;
    source.leaderEpoch = leaderEpoch;
    cluster.passMs(2_000);
    assertThat(progress().phase()).isEqualTo(Phase.FAILED);
    source.startOffset = startOffset;
    source.endOffset = endOffset;
    source.leaderEpoch = 80;
  }

  @Test
  void anEmptyLogGoesOnWhenTheSourceBeginsAtItsEndAgain() {
    source.startOffset = source.endOffset = 50;
    elect();
    failByAShortLog(71);
    assertCopied(50);
  }

  @ParameterizedTest
  @CsvSource({"69,0,COPYING", "69,2,COPYING", "71,0,FAILED", "71,2,FAILED"})
  void withoutABatchToCompareOnlyADeposedLeadersFailureEnds(
      int leaderEpoch, long startOffset, Phase phase) {
    source.append("a", "b");
    elect();
    failByAShortLog(leaderEpoch);
    source.log.clear();
    source.startOffset = startOffset;
    source.append("c");
    cluster.passMs(12_000);
    assertThat(progress().phase()).isEqualTo(phase);
  }

  @Test
  void anOutdatedTopicIdStopsItOnlyForAWhile() {
    source.append("a");
    elect();
    source.topicId = new Uuid(4, 4);
    cluster.passMs(2_000);
    assertThat(progress().phase()).isEqualTo(Phase.FAILED);
    source.topicId = sourceTopicId;
    source.log.clear();
    source.append("a");
    assertCopied(2);
  }

  @Test
  void withoutTopicIdsALowerEpochMayBeARecreatedTopic() {
    source.topicId = sourceTopicId = Uuid.ZERO;
    source.append("a", "b");
    elect();
    failByAShortLog(0);
    source.log.clear();
    source.append("c");
    cluster.passMs(12_000);
    assertThat(progress().phase()).isEqualTo(Phase.FAILED);
  }

  @Test
  void anEndWithoutBatchesShowsAsLagUntilTheNextRecord() {
    source.append("a");
    source.endOffset = 9;
    elect();
    cluster.passMs(60_000);
    assertThat(progress().lag()).isEqualTo(8);
    source.append("b");
    assertCopied(10);
  }

  /** Kafka's quota for remote reads gives empty responses, with no error or throttle time. */
  private void electWhileRecordsAreHeldBack() {
    source.emptyResponses = Integer.MAX_VALUE;
    elect();
    cluster.passMs(15_000);
    source.emptyResponses = 0;
  }

  @Test
  void recordsThatAreHeldBackAreNotSkipped() {
    source.append("a");
    electWhileRecordsAreHeldBack();
    assertCopied(1);
    assertThat(stored(0).recordCount()).isOne();
  }

  @Test
  void recordsThatAreHeldBackHideNoDivergence() {
    source.append("a");
    elect();
    source.loseLastBatch();
    source.append("x");
    electWhileRecordsAreHeldBack();
    assertFailed("diverged", 1);
  }
}
