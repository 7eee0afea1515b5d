package io.barnabas.replication;

import static io.barnabas.replication.ScriptedCluster.MAX_LAG_MS;
import static io.barnabas.replication.ScriptedCluster.SELF;
import static io.barnabas.replication.ScriptedCluster.batch;
import static io.barnabas.replication.ScriptedCluster.from;
import static io.barnabas.replication.ScriptedCluster.terms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Supervisor;
import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.log.AppendResult;
import io.barnabas.log.LeaderEpochs.EpochEnd;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InSyncReplicasTest {
  private static final int EPOCH = 5;

  private final ScriptedCluster cluster = new ScriptedCluster();
  private int written;
  private Replica replica = cluster.open(terms(assignment(1, 1, 2, 3), 1));

  private static Assignment assignment(int partitionEpoch, Integer... isr) {
    return new Assignment(SELF, EPOCH, partitionEpoch, List.of(1, 2, 3), List.of(isr));
  }

  private PartitionLeader leader() {
    return Objects.requireNonNull(replica.leader());
  }

  private CompletableFuture<AppendResult> append() {
    return leader()
        .append(batch(), new Acknowledgement(RequiredAcks.ALL, 5_000, () -> written++))
        .toCompletableFuture();
  }

  private void appendHere() {
    cluster.await(
        leader().append(batch(), new Acknowledgement(RequiredAcks.LEADER, 5_000, () -> written++)));
  }

  private ReplicaRead fetch(int follower, long offset) {
    return fetch(follower, offset, 100L * follower);
  }

  private ReplicaRead fetch(int follower, long offset, long brokerEpoch) {
    return cluster.await(
        leader()
            .read(
                from(offset, EPOCH, -1),
                Reading.AS_STORED,
                Reader.follower(follower, brokerEpoch)));
  }

  private long highWatermark() {
    return replica.log().highWatermark();
  }

  private static void assertFailed(CompletableFuture<?> stage, ErrorCode error) {
    assertThatThrownBy(stage::join)
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class, refused -> assertThat(refused.error()).isEqualTo(error));
  }

  @Test
  void anAppendIsCommittedWhenAllInSyncHaveAskedBeyondIt() {
    CompletableFuture<AppendResult> append = append();
    cluster.passMs(100);
    assertThat(written).as("buffers given back before the answer").isEqualTo(1);
    ReplicaRead read = fetch(2, 0);
    assertThat(read.data().isEmpty()).isFalse();
    assertThat(
            cluster
                .await(leader().read(from(0, -1, -1), Reading.AS_STORED, Reader.CONSUMER))
                .data()
                .isEmpty())
        .isTrue();
    fetch(2, 1);
    assertThat(append).isNotDone();
    fetch(3, 1);
    assertThat(append).isCompletedWithValueMatching(result -> result.baseOffset() == 0);
    assertThat(highWatermark()).isEqualTo(1);
  }

  @Test
  void aFollowerThatDoesNotComeLetsTheProducerWaitNoLongerThanItWants() {
    CompletableFuture<AppendResult> append = append();
    fetch(2, 0);
    cluster.passMs(4_000);
    assertThat(append).isNotDone();
    cluster.passMs(2_000);
    assertFailed(append, ErrorCode.REQUEST_TIMED_OUT);
    assertThat(highWatermark()).isZero();
  }

  @Test
  void aFollowerThatLacksSomethingForTooLongIsDroppedByTheControllersWord() {
    appendHere();
    fetch(2, 1);
    fetch(3, 0);
    cluster.passMs(MAX_LAG_MS - 100);
    fetch(2, 1);
    leader().dropLateReplicas();
    assertThat(cluster.proposals).isEmpty();
    cluster.passMs(200);
    leader().dropLateReplicas();
    assertThat(cluster.lastProposed()).containsExactly(1, 2);
    assertThat(highWatermark()).isZero();
    cluster.grant();
    assertThat(highWatermark()).isEqualTo(1);
  }

  @Test
  void oneThatHasCaughtUpJoinsAndCountsFromThenOn() {
    replica.apply(terms(assignment(2, 1, 2), 1));
    appendHere();
    fetch(2, 1);
    assertThat(highWatermark()).isEqualTo(1);
    fetch(3, 0);
    assertThat(cluster.proposals).isEmpty();
    fetch(3, 1);
    assertThat(cluster.lastProposed()).containsExactly(1, 2, 3);
    assertThat(cluster.proposals.getLast().isr())
        .contains(new InSyncChanges.Member(3, 300), new InSyncChanges.Member(1, 100));
    appendHere();
    fetch(2, 2);
    assertThat(highWatermark()).as("before the controller has answered").isEqualTo(1);
    cluster.grant();
    assertThat(highWatermark()).isEqualTo(1);
    fetch(3, 2);
    assertThat(highWatermark()).isEqualTo(2);
  }

  @Test
  void aRestartedFollowerDoesNotHoldTheHighWatermarkBackWhileItCatchesUp() {
    fetch(3, 0, 299);
    replica.apply(terms(assignment(2, 1, 2), 1));
    appendHere();
    appendHere();
    fetch(2, 1);
    fetch(3, 0);
    fetch(2, 2);
    assertThat(highWatermark()).isEqualTo(2);
    assertThat(cluster.proposals).isEmpty();
    fetch(3, 2);
    assertThat(cluster.lastProposed()).containsExactly(1, 2, 3);
  }

  @Test
  void nobodyJoinsWhoIsOutOfServiceOrHasStartedAgainSince() {
    replica.apply(terms(assignment(2, 1), 1));
    appendHere();
    fetch(3, 1, 299);
    cluster.inService.remove(2);
    fetch(2, 1);
    assertThat(cluster.proposals).isEmpty();
  }

  @Test
  void whatTheControllerRefusesForGoodIsForgottenAndTheRestIsTriedAgain() {
    replica.apply(terms(assignment(2, 1), 1));
    appendHere();
    fetch(2, 1);
    cluster
        .decisions
        .getLast()
        .completeExceptionally(new RefusedException(ErrorCode.NOT_CONTROLLER, ""));
    cluster.passMs(1_000);
    assertThat(cluster.proposals).hasSize(2);
    cluster
        .decisions
        .getLast()
        .completeExceptionally(new RefusedException(ErrorCode.INELIGIBLE_REPLICA, ""));
    cluster.passMs(1_000);
    assertThat(cluster.proposals).hasSize(2);
    fetch(3, 1);
    assertThat(cluster.lastProposed()).containsExactly(1, 3);
  }

  @Test
  void aChangeOutlivesAnExceptionInItsRetry() {
    replica.apply(terms(assignment(2, 1), 1));
    fetch(2, 0);
    RuntimeException planted = new IllegalStateException("planted");
    cluster.onProposal =
        () -> {
          cluster.onProposal = () -> {};
          throw planted;
        };
    failLastProposal();
    cluster.passMs(2_000);
    assertThat(Defects.drain()).containsExactly(planted);
    assertThat(cluster.proposals).hasSize(2);
    cluster.grant();
    CompletableFuture<AppendResult> append = append();
    cluster.passMs(100);
    fetch(2, 1);
    assertThat(append).isCompleted();
  }

  @Test
  void aChangeThatKeepsFailingIsNamedUntilTheMetadataOvertakeIt() {
    Supervisor supervisor = cluster.replicaWorld().shard().supervisor();
    replica.apply(terms(assignment(2, 1), 1));
    fetch(2, 0);
    for (int i = 0; i < 40; i++) {
      failLastProposal();
      cluster.passMs(1_000);
    }
    assertThat(supervisor.troubles()).extracting(Trouble::task).containsExactly("ISR change");
    failLastProposal();
    replica.apply(terms(assignment(3, 1, 2), 1));
    cluster.passMs(1_000);
    assertThat(cluster.proposals).hasSize(41);
    assertThat(supervisor.troubles()).isEmpty();
  }

  private void failLastProposal() {
    cluster
        .decisions
        .getLast()
        .completeExceptionally(new RefusedException(ErrorCode.NOT_CONTROLLER, ""));
  }

  @Test
  void withTooFewInSyncWritesAreRefusedAndWhatIsReadStaysCommitted() {
    appendHere();
    fetch(2, 1);
    fetch(3, 1);
    cluster.inService.remove(3);
    replica.apply(terms(assignment(2, 1), 2));
    assertFailed(append(), ErrorCode.NOT_ENOUGH_REPLICAS);
    appendHere();
    assertThat(highWatermark()).isEqualTo(1);
    replica.apply(terms(assignment(3, 1, 2), 2));
    fetch(2, 2);
    assertThat(highWatermark()).isEqualTo(2);
  }

  @Test
  void whoHasNoReplicaIsNotReadTo() {
    Reader stranger = Reader.follower(9, 900);
    assertFailed(
        leader().read(from(0, EPOCH, -1), Reading.AS_STORED, stranger).toCompletableFuture(),
        ErrorCode.UNKNOWN_LEADER_EPOCH);
    assertFailed(
        leader().read(from(0, -1, -1), Reading.AS_STORED, stranger).toCompletableFuture(),
        ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  @Test
  void anotherLeaderEndsAllWaitsAndANewEpochBeginsAtTheEndOfTheLog() {
    CompletableFuture<AppendResult> append = append();
    cluster.passMs(100);
    replica.apply(terms(new Assignment(2, EPOCH + 1, 2, List.of(1, 2, 3), List.of(1, 2, 3)), 1));
    assertFailed(append, ErrorCode.NOT_LEADER_OR_FOLLOWER);
    assertThat(replica.leader()).isNull();
    assertThat(cluster.followers).hasSize(1);
    replica.apply(terms(new Assignment(1, EPOCH + 3, 3, List.of(1, 2, 3), List.of(1, 2, 3)), 1));
    assertThat(cluster.followers).isEmpty();
    assertThat(cluster.await(leader().endOfEpoch(EPOCH + 2, -1))).isEqualTo(new EpochEnd(EPOCH, 1));
    assertThat(cluster.await(leader().endOfEpoch(EPOCH, -1))).isEqualTo(new EpochEnd(EPOCH, 1));
  }
}
