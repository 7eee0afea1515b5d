package io.barnabas.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.quorum.log.ElectionFile;
import io.barnabas.quorum.log.LogRepair;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.server.common.KRaftVersion;
import org.junit.jupiter.api.Test;

class RepairGuardTest {
  private static final ReplicaKey SELF = ReplicaKey.of(3, new Uuid(3, 3));

  private static ElectionState afterRestart(ElectionState state) throws IOException {
    SimulatedVolume volume = new SimulatedVolume(1, Path.of("/disk"));
    LogRepair repair = LogRepair.check(volume, volume.root(), true);
    RepairGuard guard =
        new RepairGuard(SELF.id(), repair, new ElectionFile(volume, volume.root()), id -> id <= 3);
    guard.writeElectionState(state, KRaftVersion.KRAFT_VERSION_1);
    return guard.readElectionState().orElseThrow();
  }

  @Test
  void aCandidateThatHasLostStartsAsAFollower() throws IOException {
    ElectionState read =
        afterRestart(ElectionState.withElectedLeader(2, 1, Optional.of(SELF), Set.of()));

    assertThat(read).isEqualTo(ElectionState.withElectedLeader(2, 1, Optional.empty(), Set.of()));
  }

  @Test
  void aLeaderThatTheLogDoesNotNameBecomesAVoteForIt() throws IOException {
    ElectionState read =
        afterRestart(ElectionState.withElectedLeader(2, 4, Optional.empty(), Set.of()));

    assertThat(read)
        .isEqualTo(
            ElectionState.withVotedCandidate(
                2, ReplicaKey.of(4, ReplicaKey.NO_DIRECTORY_ID), Set.of()));
  }

  @Test
  void aCandidateThatKnowsNoLeaderKeepsItsVote() throws IOException {
    ElectionState candidate = ElectionState.withVotedCandidate(2, SELF, Set.of());

    assertThat(afterRestart(candidate)).isEqualTo(candidate);
  }
}
