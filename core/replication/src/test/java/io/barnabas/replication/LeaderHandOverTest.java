package io.barnabas.replication;

import static io.barnabas.replication.ScriptedCluster.SELF;
import static io.barnabas.replication.ScriptedCluster.terms;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendResult;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.IsrChangeReason;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Broker 1 leads, 3 is preferred, and the test plays its two followers and the controller. */
class LeaderHandOverTest {
  private static final int EPOCH = 5;
  private static final List<Integer> ALL = List.of(3, 1, 2);

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Replica replica = cluster.open(terms(new Assignment(SELF, EPOCH, 1, ALL, ALL), 2));
  private final PartitionLeader leader = Objects.requireNonNull(replica.leader());

  @BeforeEach
  void hearFromFollowers() {
    fetch(0, 2, 3);
  }

  private void fetch(long offset, int... followers) {
    for (int it : followers) {
      var _ =
          leader.read(
              ScriptedCluster.from(offset, EPOCH, offset == 0 ? -1 : EPOCH),
              Reading.AS_STORED,
              Reader.follower(it, 100L * it));
    }
  }

  private CompletableFuture<AppendResult> append(RequiredAcks acks) {
    var result =
        leader.append(ScriptedCluster.batch(), Acknowledgement.of(acks)).toCompletableFuture();
    cluster.passMs(200);
    return result;
  }

  private CompletableFuture<OptionalLong> handOver(IsrChangeReason reason, boolean drains) {
    return leader.handOver().begin(reason, drains).toCompletableFuture();
  }

  private void decide(ErrorCode error) {
    cluster.decisions.getLast().completeExceptionally(new RefusedException(error, "decided"));
  }

  @ParameterizedTest
  @EnumSource
  void aLeaderStaysUntilEveryFollowerHasWhatItAcknowledgedAlone(IsrChangeReason reason) {
    assertThat(append(RequiredAcks.LEADER)).isCompleted();
    fetch(1, 2);
    assertThat(handOver(reason, false)).isCompletedWithValue(OptionalLong.empty());
    assertThat(cluster.proposals).isEmpty();

    cluster.passMs(2_000);
    fetch(1, 3);
    CompletableFuture<OptionalLong> result = handOver(reason, false);
    assertThat(cluster.lastProposed())
        .isEqualTo(reason == IsrChangeReason.RETURN ? ALL : List.of(3, 2));
    decide(ErrorCode.NEW_LEADER_ELECTED);
    assertThat(result).isCompletedWithValue(OptionalLong.of(1));
    assertThat(append(RequiredAcks.LEADER)).isCompletedExceptionally();
  }

  @ParameterizedTest
  @EnumSource
  void onlyAReturnCanDoWithoutTheOtherFollower(IsrChangeReason reason) {
    assertThat(append(RequiredAcks.LEADER)).isCompleted();
    fetch(1, 3);

    var _ = handOver(reason, true);
    cluster.passMs(1_100);

    assertThat(cluster.proposals).hasSize(reason == IsrChangeReason.RETURN ? 1 : 0);
  }

  @Test
  void writesUnderWayCompleteAndLaterOnesAreNeverAppended() {
    CompletableFuture<AppendResult> earlier = append(RequiredAcks.ALL);
    var _ = handOver(IsrChangeReason.RETURN, true);
    CompletableFuture<AppendResult> later = append(RequiredAcks.LEADER);
    assertThat(cluster.proposals).isEmpty();

    fetch(1, 2, 3);
    assertThat(earlier).isCompleted();
    assertThat(later).isNotDone();
    decide(ErrorCode.NEW_LEADER_ELECTED);
    assertThat(later).isCompletedExceptionally();
    assertThat(leader.log().logEndOffset()).isOne();
  }

  @Test
  void afterARefusalTheHeldWritesAreAppendedInTheirOrder() {
    var _ = handOver(IsrChangeReason.DISK, true);
    var first = append(RequiredAcks.LEADER);
    var second = append(RequiredAcks.LEADER);
    decide(ErrorCode.INELIGIBLE_REPLICA);
    cluster.passMs(200);

    assertThat(first).isCompletedWithValueMatching(it -> it.baseOffset() == 0);
    assertThat(second).isCompletedWithValueMatching(it -> it.baseOffset() == 1);
  }

  @Test
  void whileTheControllerIsSilentWritesGoOnButWaitForTheFollowers() {
    var _ = handOver(IsrChangeReason.DISK, true);
    CompletableFuture<AppendResult> write = append(RequiredAcks.LEADER);
    decide(ErrorCode.NOT_CONTROLLER);
    cluster.passMs(2_000);
    assertThat(write).isNotDone();

    fetch(1, 2, 3);
    assertThat(write).isCompleted();
    assertThat(cluster.proposals).hasSize(2);
  }

  @Test
  void aLeaderOfProducersWithoutAcksSitsTroubleOut() {
    var _ = append(RequiredAcks.NONE);
    fetch(1, 2, 3);
    assertThat(handOver(IsrChangeReason.DISK, false)).isCompletedWithValue(OptionalLong.empty());

    cluster.passMs(61_000);
    assertThat(handOver(IsrChangeReason.DISK, false)).isNotDone();
  }

  @Test
  void aShutdownWaitsOnlyForFollowersThatMakeProgress() {
    for (int i = 0; i < 5; i++) {
      var _ = append(RequiredAcks.LEADER);
    }
    CompletableFuture<Void> drained = leader.handOver().awaitLaggards().toCompletableFuture();
    for (int offset = 1; offset < 5; offset++) {
      fetch(offset, 2, 3);
      cluster.passMs(2_000);
    }
    assertThat(drained).isNotDone();

    cluster.passMs(1_500);
    assertThat(drained).isCompleted();
  }

  @Test
  void aPartitionWhoseFollowersKeepUpIsNotHeldWhileOthersCatchUp() {
    var _ = append(RequiredAcks.LEADER);
    var _ = leader.handOver().awaitLaggards();
    fetch(1, 2, 3);
    assertThat(append(RequiredAcks.LEADER)).isCompleted();

    var _ = leader.handOver().beforeStop();
    assertThat(append(RequiredAcks.LEADER)).isNotDone();
  }

  @Test
  void aWriteThatCompletesAfterAnElectionIsNotAcknowledgedAlone() {
    var write = leader.append(ScriptedCluster.batch(), Acknowledgement.of(RequiredAcks.LEADER));
    replica.apply(terms(new Assignment(2, EPOCH + 1, 2, ALL, ALL), 2));
    cluster.passMs(200);

    assertThat(write.toCompletableFuture()).isCompletedExceptionally();
  }
}
