package io.barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Defects;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Supervisor.Trouble;
import io.barnabas.log.AppendOrigin;
import io.barnabas.log.DataLoss;
import io.barnabas.log.StartPoint;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorState;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.ReplicaLifecycle;
import io.barnabas.replication.repair.Standing;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReplicaLifecycleTest implements ReplicaLifecycle.Host {
  private static final Assignment ALONE = Assignment.alone(1, 0);
  private static final List<Integer> BOTH = List.of(1, 2);

  private final ScriptedCluster cluster = new ScriptedCluster();
  private Optional<ReplicaFault> fault = Optional.empty();
  private Supplier<CompletionStage<Void>> checkpoint = Stages::done;
  private Runnable onOpened = () -> {};
  private CompletionStage<Void> released = Stages.done();
  private long roomBytes = 1 << 30;

  private ReplicaLifecycle create(Assignment assignment, DataLoss loss) {
    var stored = new ReplicaLifecycle.Stored(ScriptedCluster.IDENTITY, StartPoint.UNKNOWN, 0);
    return new ReplicaLifecycle(
        cluster.replicaWorld(), stored, loss, ScriptedCluster.terms(assignment, 1), this);
  }

  private ReplicaLifecycle open(Assignment assignment, DataLoss loss) {
    ReplicaLifecycle life = create(assignment, loss);
    life.open();
    cluster.passMs(500);
    return life;
  }

  private static CompletableFuture<Role> askRole(ReplicaLifecycle life) {
    return life.<Role>ask(CompletableFuture::completedStage).toCompletableFuture();
  }

  private Role roleOf(ReplicaLifecycle life) {
    return cluster.await(askRole(life));
  }

  private List<Trouble> troubles() {
    return cluster.replicaWorld().shard().supervisor().troubles();
  }

  @Test
  void aSoundLogLeadsUntilItIsClosed() {
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    assertThat(roleOf(life)).isInstanceOf(PartitionLeader.class);
    assertThat(cluster.await(life.close())).isTrue();
    assertThatThrownBy(() -> roleOf(life)).hasMessageContaining("shutting down");
  }

  @Test
  void anOpeningThatKeepsFailingIsNamedAndRepeatedUntilItWorks() {
    roomBytes = -1;
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    cluster.passMs(60_000);
    assertThatThrownBy(() -> roleOf(life)).hasMessageContaining("can't be used");
    assertThat(troubles()).extracting(Trouble::task).containsExactly("log opening");
    roomBytes = 1 << 30;
    cluster.passMs(40_000);
    assertThat(roleOf(life)).isInstanceOf(PartitionLeader.class);
    assertThat(fault).isEmpty();
    assertThat(troubles()).isEmpty();
  }

  @Test
  void aLogThatHasFailedIsOpenedAgain() {
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    for (int i = 0; i < 2; i++) {
      life.replica().orElseThrow().log().takeOffline(new IOException("unplugged"));
      cluster.passMs(100);
      assertThat(fault).map(ReplicaFault::kind).contains(ReplicaFault.Kind.DISK);
      cluster.passMs(2_000);
      assertThat(fault).isEmpty();
    }
  }

  @Test
  void aLogThatFailsBeforeItsOpeningHasEndedIsOpenedAgain() {
    cluster.onFollow =
        () -> cluster.followers.getLast().log().takeOffline(new IOException("unplugged"));
    ReplicaLifecycle life = open(new Assignment(2, 0, 0, BOTH, BOTH), DataLoss.NONE);
    assertThat(fault).map(ReplicaFault::kind).contains(ReplicaFault.Kind.DISK);
    cluster.passMs(2_000);
    assertThat(life.replica().orElseThrow().log().unavailable()).isEmpty();
    assertThat(fault).isEmpty();
  }

  @Test
  void aLogInDoubtFollowsOnlyAfterAHandoverAndACheckpoint() {
    ReplicaLifecycle life = open(new Assignment(1, 0, 0, BOTH, BOTH), DataLoss.likely("torn"));
    assertThat(fault).map(ReplicaFault::standing).contains(Standing.LOST);
    checkpoint = () -> CompletableFuture.failedStage(new IOException("no checkpoint"));
    life.apply(ScriptedCluster.terms(ScriptedCluster.HANDED_OVER, 1));
    assertThat(life.isInDoubt()).isTrue();
    assertThat(cluster.followers).isEmpty();
    checkpoint = Stages::done;
    life.check(false);
    assertThat(fault).isEmpty();
    assertThat(cluster.followers).extracting(PartitionFollower::leader).containsExactly(2);
  }

  /** Appends three records, and orders a failback to offset 1. */
  private void failBack(ReplicaLifecycle life) {
    for (int i = 0; i < 3; i++) {
      cluster.await(
          life.replica()
              .orElseThrow()
              .log()
              .append(ScriptedCluster.batch(), 0, AppendOrigin.CLIENT));
    }
    cluster.mirrors =
        _ ->
            new MirrorPartitionMetadata(
                "old",
                MirrorState.MIRRORING,
                Uuid.ZERO,
                0,
                true,
                MirrorPartitionMetadata.Reset.PRODUCERS,
                1,
                1,
                MirrorProgress.Gaps.NONE);
    life.apply(ScriptedCluster.terms(Assignment.alone(1, 1), 1));
  }

  @Test
  void aFailbackCutsTheVoidTailBeforeTheReplicaLeadsAgain() {
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    failBack(life);
    assertThat(life.replica().map(Replica::leader)).isEmpty();
    cluster.passMs(2_000);
    assertThat(roleOf(life)).isInstanceOf(PartitionLeader.class);
    assertThat(life.replica().orElseThrow().log().logEndOffset()).isEqualTo(1);
  }

  @Test
  void aShutdownWaitsForALogThatIsClosingAndDoesNotOpenItAgain() {
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    CompletableFuture<Void> release = new CompletableFuture<>();
    released = release;
    failBack(life);
    cluster.passMs(2_000);
    CompletableFuture<Role> waiting = askRole(life);
    assertThat(life.isSettled()).isFalse();
    assertThat(waiting).isNotDone();

    released = Stages.done();
    CompletableFuture<Boolean> isClean = life.close().toCompletableFuture();
    assertThatThrownBy(() -> cluster.await(waiting)).hasMessageContaining("shutting down");
    cluster.passMs(2_000);
    assertThat(isClean).isNotDone();
    release.complete(null);
    assertThat(cluster.await(isClean)).isFalse();
    cluster.passMs(2_000);
    assertThat(life.replica()).isEmpty();
  }

  @Test
  void aShutdownWaitsForAnOpeningAndThenClosesTheLog() {
    ReplicaLifecycle life = create(ALONE, DataLoss.NONE);
    life.open();
    assertThat(life.isSettled()).isFalse();
    assertThat(cluster.await(life.close())).isTrue();
    assertThat(life.replica().orElseThrow().log().unavailable()).isPresent();
  }

  @Test
  void aReplicaThatIsClosedFirstNeverOpensItsLog() {
    ReplicaLifecycle life = create(ALONE, DataLoss.NONE);
    assertThat(cluster.await(life.close())).isTrue();
    life.open();
    cluster.passMs(2_000);
    assertThat(life.isSettled()).isFalse();
  }

  @Test
  void deletingALogThatFailedToOpenClearsItsFaultAndEndsTheRetries() {
    roomBytes = -1;
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    assertThat(fault).isPresent();
    assertThat(cluster.await(life.delete())).isTrue();
    roomBytes = 1 << 30;
    cluster.passMs(60_000);
    assertThat(fault).isEmpty();
    assertThat(life.replica()).isEmpty();
  }

  @Test
  void requestsWaitDuringAMoveAndFailOnlyWhileItIsStuck() {
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    life.holdBack(true);
    CompletableFuture<Role> waiting = askRole(life);
    cluster.passMs(2_000);
    assertThat(waiting).isNotDone();
    life.onMoveFailed(new IOException("in neither directory"));
    assertThatThrownBy(() -> cluster.await(waiting)).hasMessageContaining("in neither directory");
    assertThatThrownBy(() -> roleOf(life)).hasMessageContaining("in neither directory");
    life.holdBack(false);
    assertThat(roleOf(life)).isInstanceOf(PartitionLeader.class);
  }

  /** The host gives up a stuck move when the log is released, without resuming the requests. */
  @Test
  void aMoveThatIsStuckWhenTheLogClosesDoesNotFailTheNextLogsRequests() {
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    CompletableFuture<Void> release = new CompletableFuture<>();
    released = release;
    failBack(life);
    cluster.passMs(2_000);
    life.holdBack(true);
    life.onMoveFailed(new IOException("in neither directory"));

    release.complete(null);
    cluster.passMs(2_000);

    assertThat(roleOf(life)).isInstanceOf(PartitionLeader.class);
  }

  @Test
  void aLeaderHandsOverOnlyIfItsDiskStaysFullForOneFetch() {
    ReplicaLifecycle life = open(new Assignment(1, 0, 0, BOTH, BOTH), DataLoss.NONE);
    passWithRoom(life, 0, 400);
    passWithRoom(life, 1 << 30, 100);
    passWithRoom(life, 0, 400);
    assertThat(fault).isEmpty();
    passWithRoom(life, 0, 200);
    assertThat(fault).map(ReplicaFault::standing).contains(Standing.SUSPENDED);
    assertThatThrownBy(() -> roleOf(life)).hasMessageContaining("its disk is full");
  }

  private void passWithRoom(ReplicaLifecycle life, long bytes, long durationMs) {
    roomBytes = bytes;
    life.checkRoom();
    cluster.passMs(durationMs);
  }

  @Test
  void anExceptionAtTheEndOfTheOpeningIsReported() {
    RuntimeException planted = new IllegalStateException("planted");
    onOpened =
        () -> {
          throw planted;
        };
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
    assertThat(Defects.drain()).containsExactly(planted);
    assertThat(cluster.await(life.close())).isTrue();
  }

  @Override
  public @Nullable ShardJournal journal() {
    return null;
  }

  @Override
  public CompletionStage<Void> checkpoint() {
    return checkpoint.get();
  }

  @Override
  public boolean takeRoom(long bytes) {
    return true;
  }

  @Override
  public long roomBytes() {
    return roomBytes;
  }

  @Override
  public boolean mayUseReserve() {
    return false;
  }

  @Override
  public CompletionStage<Void> release(boolean isShutdown) {
    return released;
  }

  @Override
  public void onOpened(Replica replica) {
    onOpened.run();
  }

  @Override
  public void onRole(Replica replica) {}

  @Override
  public void onFault(Optional<ReplicaFault> next) {
    fault = next;
  }

  @Override
  public void onIncident() {}

  @Override
  public void onStorageFailure() {}

  @Override
  public void onLogStartOffset() {}

  @Override
  public void onReplicated(int bytes) {}

  @Override
  public CompletionStage<Void> rewind(int leaderEpoch, long endOffset) {
    return Stages.done();
  }
}
