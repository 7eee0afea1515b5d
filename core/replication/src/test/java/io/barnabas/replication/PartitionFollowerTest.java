package io.barnabas.replication;

import static io.barnabas.replication.ScriptedCluster.terms;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Outbound;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.FetchResponse.EpochEndOffset;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PartitionFollowerTest {
  private static final int MAX_BYTES = 1 << 20;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Replica replica = cluster.open(terms(led(2, 1), 1));

  private static Assignment led(int leader, int epoch) {
    return new Assignment(leader, epoch, epoch, List.of(1, 2, 3), List.of(1, 2, 3));
  }

  private PartitionFollower follower() {
    return cluster.followers.getLast();
  }

  private FetchPartition next() {
    return Objects.requireNonNull(follower().next(MAX_BYTES));
  }

  /** A batch as a leader sends it. */
  private static ByteBuffer batch(long offset, int epoch) {
    ByteBuffer bytes = ScriptedCluster.batch();
    RecordBatch batch = RecordBatch.at(bytes, 0);
    batch.assignOffset(offset);
    batch.assignPartitionLeaderEpoch(epoch);
    return bytes;
  }

  private static PartitionData answer(long highWatermark, ByteBuffer... batches) {
    int sizeBytes = 0;
    for (ByteBuffer batch : batches) {
      sizeBytes += batch.remaining();
    }
    ByteBuffer all = ByteBuffer.allocate(sizeBytes);
    for (ByteBuffer batch : batches) {
      all.put(batch);
    }
    return new PartitionData().highWatermark(highWatermark).records(Outbound.of(all.flip()));
  }

  private void take(PartitionData answer) {
    next();
    cluster.await(follower().take(answer));
  }

  @BeforeEach
  void fill() {
    take(answer(2, batch(0, 0), batch(1, 0), batch(2, 1)));
  }

  @Test
  void itAsksForWhatComesAfterItsDurableEndAndTellsTheLastEpoch() {
    FetchPartition next = next();
    assertThat(next.fetchOffset()).isEqualTo(3);
    assertThat(next.lastFetchedEpoch()).isEqualTo(1);
    assertThat(next.currentLeaderEpoch()).isEqualTo(1);
    assertThat(replica.log().highWatermark()).isEqualTo(2);
  }

  @Test
  void aBatchThatIsCutOffIsLeftToTheNextFetch() {
    ByteBuffer half = batch(4, 1);
    half.limit(half.limit() - 1);
    take(answer(9, batch(3, 1), half));
    assertThat(next().fetchOffset()).isEqualTo(4);
    assertThat(replica.log().highWatermark()).isEqualTo(4);
  }

  @Test
  void nothingFollowsADamagedBatch() {
    ByteBuffer damaged = batch(3, 1);
    damaged.put(damaged.limit() - 1, (byte) 99);
    take(answer(9, damaged, batch(4, 1)));
    assertThat(replica.log().logEndOffset()).isEqualTo(3);
    assertThat(follower().next(MAX_BYTES)).as("a pause").isNull();
    cluster.passMs(200);
    assertThat(next().fetchOffset()).isEqualTo(3);
  }

  @Test
  void whereTheLeadersEpochEndedEarlierTheRestIsCutAndThatIsRemembered() {
    EpochEndOffset end = new EpochEndOffset().epoch(0).endOffset(1);
    take(new PartitionData().divergingEpoch(end));
    assertThat(cluster.cuts).isEqualTo(1);
    assertThat(next().fetchOffset()).isEqualTo(1);
    assertThat(next().lastFetchedEpoch()).isZero();
    assertThat(replica.log().leaderEpochs().entries())
        .containsExactly(new LeaderEpochs.Entry(0, 0));
  }

  @Test
  void anEpochThatIsNotKnownHereIsLookedForStepByStep() {
    replica.apply(terms(led(2, 7), 1));
    take(answer(2, batch(3, 5), batch(4, 7)));
    EpochEndOffset end = new EpochEndOffset().epoch(6).endOffset(9);
    take(new PartitionData().divergingEpoch(end));
    assertThat(next().fetchOffset()).isEqualTo(4);
    assertThat(next().lastFetchedEpoch()).isEqualTo(5);
  }

  @Test
  void aLogThatEndsBeforeTheLeadersBeginsStartsAnew() {
    next();
    cluster.await(follower().beginAt(100));
    assertThat(next().fetchOffset()).isEqualTo(100);
    assertThat(replica.log().logStartOffset()).isEqualTo(100);
    take(answer(101, batch(100, 1)));
    assertThat(replica.log().highWatermark()).isEqualTo(101);
  }

  @Test
  void anAnswerFromBeforeAnElectionIsIgnored() {
    PartitionFollower before = follower();
    next();
    replica.apply(terms(led(3, 2), 1));
    cluster.await(before.take(answer(9, batch(3, 1))));
    cluster.await(follower().take(answer(9, batch(3, 1))));
    assertThat(replica.log().logEndOffset()).isEqualTo(3);
  }

  @Test
  void aRefusalIsFollowedByAPause() {
    follower().onRefused(ErrorCode.UNKNOWN_LEADER_EPOCH);
    assertThat(follower().next(MAX_BYTES)).isNull();
    cluster.passMs(200);
    assertThat(next().fetchOffset()).isEqualTo(3);
  }

  @Test
  void whoIsElectedLeadsWithAllThatItHas() {
    replica.apply(terms(led(1, 2), 1));
    PartitionLeader leader = Objects.requireNonNull(replica.leader());
    assertThat(leader.knowsHighWatermark()).isFalse();
    assertThat(
            cluster
                .await(
                    leader.append(ScriptedCluster.batch(), Acknowledgement.of(RequiredAcks.LEADER)))
                .baseOffset())
        .isEqualTo(3);
  }

  @Test
  void aLogThatBeginsAmidABatchGetsAllOfThatBatch() {
    ByteBuffer batch = new RecordBatchBuilder().add(1, null, null).add(2, null, null).build();
    RecordBatch.at(batch, 0).assignOffset(10);
    RecordBatch.at(batch, 0).assignPartitionLeaderEpoch(1);
    next();
    cluster.await(follower().beginAt(11));

    take(answer(12, batch).logStartOffset(11));

    assertThat(next().fetchOffset()).isEqualTo(12);
    assertThat(replica.log().logStartOffset()).isEqualTo(11);
  }

  @Test
  void aBatchOfALaterEpochIsTakenOnlyIfTheLeaderSendsItAgain() {
    take(answer(9, batch(3, 1), batch(4, 2)));
    assertThat(next().fetchOffset()).isEqualTo(3);
    assertThat(replica.log().highWatermark()).isEqualTo(2);
    take(answer(9, batch(3, 1), batch(4, 2)));
    assertThat(next().fetchOffset()).isEqualTo(5);
  }
}
