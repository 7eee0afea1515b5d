package io.barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.task.Defects;
import io.barnabas.environment.task.Stages;
import io.barnabas.environment.task.Supervisor.Trouble;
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
  private long roomBytes = 1 << 30;

  private ReplicaLifecycle open(Assignment assignment, DataLoss loss) {
    var stored = new ReplicaLifecycle.Stored(ScriptedCluster.IDENTITY, StartPoint.UNKNOWN, 0);
    var life =
        new ReplicaLifecycle(
            cluster.replicaWorld(), stored, loss, ScriptedCluster.terms(assignment, 1), this);
    life.open();
    cluster.passMs(500);
    return life;
  }

  private Role roleOf(ReplicaLifecycle life) {
    return cluster.await(life.ask(CompletableFuture::completedStage));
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

  @Test
  void aFailbackCutsTheVoidTailBeforeTheReplicaLeadsAgain() {
    ReplicaLifecycle life = open(ALONE, DataLoss.NONE);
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
    assertThat(life.replica().map(Replica::leader)).isEmpty();
    cluster.passMs(2_000);
    assertThat(roleOf(life)).isInstanceOf(PartitionLeader.class);
    assertThat(life.replica().orElseThrow().log().logEndOffset()).isEqualTo(1);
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
    return Stages.done();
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
}
