package io.barnabas.replication;

import static io.barnabas.log.integrity.Quarantine.Reason.CORRUPT;
import static io.barnabas.log.integrity.Quarantine.Reason.DIVERGED;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.DataLoss;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.PartitionLog;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.replication.repair.LogEnd;
import io.barnabas.replication.repair.ReplicaFault;
import io.barnabas.replication.repair.ReplicaRepair;
import io.barnabas.replication.repair.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class ReplicaRepairTest {
  private static final List<Integer> BOTH = List.of(1, 2);

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final List<Quarantine> replaced = new ArrayList<>();
  private boolean isOpen = true;

  private ReplicaRepair repairOf(Assignment assignment) {
    PartitionLog log = cluster.open(ScriptedCluster.terms(assignment, 1).withoutLeader()).log();
    return new ReplicaRepair(
        cluster.replicaWorld(),
        assignment,
        new ReplicaRepair.Host() {
          @Override
          public LogIdentity identity() {
            return log.identity();
          }

          @Override
          public Optional<PartitionLog> log() {
            return Optional.of(log).filter(_ -> isOpen);
          }

          @Override
          public boolean isSettled() {
            return true;
          }

          @Override
          public LogEnd knownEnd() {
            return new LogEnd(0, 5);
          }

          @Override
          public CompletionStage<Void> onCut() {
            return cluster.onCut();
          }

          @Override
          public void replaceLog(Quarantine quarantine) {
            replaced.add(quarantine);
          }

          @Override
          public void onHealthChanged() {}
        });
  }

  @Test
  void aDamagedLogIsReplacedOnlyAfterAnotherLeads() {
    ReplicaRepair repair = repairOf(new Assignment(1, 0, 0, BOTH, BOTH));
    assertThat(repair.onCorruption(DIVERGED, "forked", true)).isTrue();
    assertThat(repair.onCorruption(CORRUPT, "again", true)).isFalse();
    repair.review();
    assertThat(replaced).isEmpty();
    assertThat(repair.mayTakeRole()).isFalse();
    repair.apply(ScriptedCluster.HANDED_OVER);
    repair.review();
    assertThat(replaced).extracting(Quarantine::reason).containsExactly(DIVERGED);
    assertThat(repair.mayTakeRole()).isTrue();
    assertThat(repair.fault()).map(ReplicaFault::standing).contains(Standing.LOST);
    repair.onCaughtUp();
    assertThat(repair.fault()).isEmpty();
  }

  @Test
  void anOnlyReplicaGoesOnWithWhatItHas() {
    ReplicaRepair repair = repairOf(Assignment.alone(1, 0));
    repair.suspect(DataLoss.likely("torn"));
    repair.onCorruption(CORRUPT, "bad checksum", false);
    assertThat(repair.mayTakeRole()).isTrue();
    assertThat(repair.fault()).map(ReplicaFault::cause).contains("bad checksum");
    repair.onRestored();
    assertThat(repair.fault()).isEmpty();
  }

  @Test
  void aKeptLogThatDoesNotOpenIsReplacedOnceAnotherLeads() {
    ReplicaRepair repair = repairOf(Assignment.alone(1, 0));
    isOpen = false;
    repair.onCorruption(CORRUPT, "bad checksum", false);
    repair.apply(ScriptedCluster.HANDED_OVER);
    repair.review();
    assertThat(replaced).extracting(Quarantine::reason).containsExactly(CORRUPT);
  }

  @Test
  void aRepairEndsWhenNoOtherReplicaIsLeftToCatchUpWith() {
    ReplicaRepair repair = repairOf(ScriptedCluster.HANDED_OVER);
    isOpen = false;
    repair.onCorruption(CORRUPT, "bad checksum", false);
    repair.review();
    isOpen = true;
    repair.review();
    assertThat(repair.fault()).isPresent();
    repair.apply(Assignment.alone(1, 2));
    repair.review();
    assertThat(repair.fault()).isEmpty();
  }

  @Test
  void theLastReplicaInSyncGoesOnWhenNoOtherHasMore() {
    ReplicaRepair repair = repairOf(new Assignment(1, 0, 0, BOTH, List.of(1)));
    repair.suspect(DataLoss.likely("torn"));
    repair.review();
    assertThat(repair.isInDoubt()).isTrue();
    repair.onFetch(Reader.follower(2, 200), ScriptedCluster.from(0, 0, -1));
    assertThat(cluster.cuts).isEqualTo(1);
    assertThat(repair.mayTakeRole()).isTrue();
  }
}
